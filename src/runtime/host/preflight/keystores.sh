# Reads the certificate in a PEM, JKS or PKCS#12 file. It doesn't use keytool, which costs a start of Java and may be missing.
#: internal password

# keystore PATH DAYS ADDRESS PASSWORD PASSWORD_FILE
#
#   missing                                       `access` has the details
#   invalid                                       the file has no certificate in a known format
#   password                                      the password is wrong
#   premature DATE, expired DATE, expiring DATE   the last one within DAYS
#   expired-self-signed DATE                      Java ignores the dates of a certificate that is itself in the truststore
#   address NAMES                                 the certificate isn't valid for ADDRESS, unless that is empty
test_keystore() {
  local password=$4 certificate text starts ends now
  require_store "$1" "$5" || return
  certificate=$(certificate_in "$1")
  case $? in
    0) ;;
    1) outcome invalid; return ;;
    2) outcome password; return ;;
    *) outcome unknown "$certificate"; return ;;
  esac
  text=$(printf '%s\n' "$certificate" | openssl x509 -noout -text) || { [ $? != 1 ] || outcome invalid; return; }
  starts=$(certificate_time "$text" "Not Before") ends=$(certificate_time "$text" "Not After") now=$(date +%s)
  if [ -z "$starts" ] || [ -z "$ends" ]; then outcome unknown "can't read its dates"
  elif ((now < starts)); then outcome premature "$(date -u -d "@$starts" '+%F %R UTC')"
  elif ((ends < now)) && [ "$(certificate_field "$text" Issuer)" = "$(certificate_field "$text" Subject)" ]; then
    outcome expired-self-signed "$(date -u -d "@$ends" +%F)"
  elif ((ends < now)); then outcome expired "$(date -u -d "@$ends" +%F)"
  elif ((ends < now + $2 * 86400)); then outcome expiring "$(date -u -d "@$ends" +%F)"
  else outcome ok
  fi
  [ -z "$3" ] || check_names "$3" "$(certificate_names "$text")"
  # The certificates in a JKS file are readable without the password, but the daemon needs it.
  [[ -n $password || $(magic_number "$1") != feedfeed ]] || outcome unknown "its password is not available"
}

# truststore PATH PASSWORD PASSWORD_FILE
#
#   missing, password   as for `keystore`
#   empty               the file has no certificate
#   unmarked            a PKCS#12 file has certificates, but Java ignores them all
#
# Dates don't count, because a truststore may contain expired CAs that nobody uses.
test_truststore() {
  local password=$2 text
  require_store "$1" "$3" || return
  case $(magic_number "$1") in
    feedfeed)
      if ! can_verify_password; then outcome unknown "its password is not available"
      elif ! has_jks_password "$1"; then outcome password
      elif [ "$(od -An -j 8 -N 4 -tx1 -- "$1" | tr -d ' ')" = 00000000 ]; then outcome empty
      else outcome ok
      fi
      ;;
    308[0-4]*)
      text=$(read_pkcs12 "$1" -info)
      case $?:$text in
        # Java trusts the certificates with this attribute, which OpenSSL 3.2 has a name for, and the certificate of a key.
        0:*2.16.840.1.113894.746875.1.1* | 0:*"Trusted key usage"* | 0:*"Shrouded Keybag"*) outcome ok ;;
        0:*"BEGIN CERTIFICATE"*) outcome unmarked ;;
        0:*) outcome empty ;;
        2:*) outcome password ;;
        *) outcome unknown "$text" ;;
      esac
      ;;
    cececece) outcome unknown "JCEKS files are not supported" ;;
    *) if grep -q 'BEGIN .*CERTIFICATE-' -- "$1"; then outcome ok; else outcome empty; fi ;;
  esac
}

# store_format PATH: missing, binary, pem-with-key, pem
#
# Only a key in PKCS #8 counts. The other tests report a file in no known format.
test_store_format() {
  require_file "$1" || return
  if [[ $(magic_number "$1") =~ ^(feedfeed|cececece|308[0-4]) ]]; then outcome binary
  elif grep -qE 'BEGIN (ENCRYPTED )?PRIVATE KEY' -- "$1"; then outcome pem-with-key
  elif grep -q -e '-----BEGIN ' -- "$1"; then outcome pem
  else outcome ok
  fi
}

# Fails after reporting the outcome, unless the store $1 can be inspected. Reads $password from the file $2, unless that is empty.
require_store() {
  require_file "$1" || return
  has_command openssl || { outcome unknown "openssl is not installed"; return 1; }
  [ -z "$2" ] || { require_file "$2" && password=$(<"$2") && password=${password%$'\r'}; }
}

magic_number() {
  od -An -N 4 -tx1 -- "$1" | tr -d ' '
}

# Fails after reporting the outcome, unless the current user can read the file $1.
require_file() {
  require_path "$1" || return
  [ -r "$1" ] || { needs_root; return 1; }
}

# Prints the certificate of the file's key as PEM. The status is 1 if there is none, 2 for a wrong $password, and 3 if unknown.
certificate_in() {
  case $(magic_number "$1") in
    feedfeed) jks_certificate "$1" ;;
    308[0-4]*) pkcs12_certificate "$1" ;;
    cececece) echo "JCEKS files are not supported" && return 3 ;;
    *) sed -n '/-----BEGIN .*CERTIFICATE-----/,/-----END/p' -- "$1" || return 1 ;;
  esac
}

# Prints the field $2 of $1, the output of `openssl x509 -text`.
certificate_field() {
  local pattern=" $2 ?: *([^"$'\n'"]*)"
  [[ $1 =~ $pattern ]] && printf %s "${BASH_REMATCH[1]}"
}

certificate_time() {
  local value
  # uutils rejects the last day of 9999, which stands for "never".
  value=$(certificate_field "$1" "$2") && date -d "${value/ 9999 / 9998 }" +%s
}

# Of several certificates on standard input, prints the one that expires last: an old key may remain next to its replacement.
latest_certificate() {
  local line pem="" all=() ends latest="" latest_ends=0
  while IFS= read -r line; do
    [[ $line == -----BEGIN* || -n $pem ]] || continue
    pem+=$line$'\n'
    [[ $line != -----END* ]] || { all+=("$pem") && pem=""; }
  done
  [ ${#all[@]} != 1 ] || { printf %s "${all[0]}"; return; }
  for pem in "${all[@]}"; do
    ends=$(certificate_time "$(printf %s "$pem" | openssl x509 -noout -text)" "Not After") || continue
    if ((ends > latest_ends)); then latest=$pem latest_ends=$ends; fi
  done
  [ -n "$latest" ] && printf %s "$latest"
}

pkcs12_certificate() {
  local output status
  output=$(read_pkcs12 "$1" -clcerts) || { status=$? && echo "$output" && return $status; }
  printf '%s\n' "$output" | latest_certificate
}

# Prints what openssl shows of the file $1 with the flag $2. The status is that of `certificate_in`.
read_pkcs12() {
  local output legacy
  # OpenSSL 3 needs the flag for the ciphers that Java 8 uses.
  for legacy in "" -legacy; do
    if output=$(KEYSTORE_PASSWORD=$password limited openssl pkcs12 $legacy -in "$1" -nokeys "$2" -passin env:KEYSTORE_PASSWORD 2>&1); then
      printf '%s\n' "$output"
      return
    fi
    [[ $output == *"Mac verify error"* ]] || continue
    can_verify_password && return 2
    echo "it can't be opened without its password" && return 3
  done
  echo "openssl can't open it" && return 3
}

# Java and OpenSSL may encode other characters differently.
can_verify_password() {
  [[ -n $password && $password != *[![:print:]]* ]]
}

# A JKS file has plain certificates, and ends with a digest of the password and the content.
has_jks_password() {
  local digest
  digest=$(tail -c 20 -- "$1" | od -An -v -tx1 | tr -d ' \n')
  [ "$({ printf %s "$password" | sed 's/./\x00&/g'; printf 'Mighty Aphrodite'; head -c -20 -- "$1"; } | sha1sum)" = "$digest  -" ]
}

jks_certificate() {
  local bytes hex
  hex=$(od -An -v -tx1 -- "$1" | tr -d ' \n')
  ! can_verify_password || has_jks_password "$1" || return 2
  printf '%s\n' "$hex" | jks_key_certificates | while IFS= read -r bytes; do printf %b "$bytes" | openssl x509 -inform der; done | latest_certificate
}

# Reads a JKS file in hexadecimal, and prints the first certificate of each private key as escapes for printf.
jks_key_certificates() {
  awk '
    function number(size,    value, i) {
      for (i = 0; i < 2 * size; i++) value = 16 * value + index("0123456789abcdef", substr($0, at++, 1)) - 1
      return value
    }
    function field(size,    count) {
      count = 2 * number(size)
      at += count
      return substr($0, at - count, count)
    }
    function certificate() {
      if (version == 2) field(2)
      return field(4)
    }
    {
      at = 9
      version = number(4)
      for (entries = number(4); entries > 0 && at < length($0); entries--) {
        has_key = number(4) == 1
        field(2)
        number(8)
        if (!has_key) { certificate(); continue }
        field(4)
        chain = number(4)
        for (i = 0; i < chain && at < length($0); i++) {
          bytes = certificate()
          if (i == 0) { gsub(/../, "\\x&", bytes); print bytes }
        }
      }
    }
  '
}

# From the output of `openssl x509 -text`, prints the alternative names, separated by commas, or else the common name.
certificate_names() {
  printf '%s\n' "$1" | awk '
    follows { gsub(/DNS:|IP Address:| /, ""); names = $0 }
    { follows = /Subject Alternative Name/ }
    /^ *Subject:/ && match($0, /CN ?= ?[^,\/]*/) { common = substr($0, RSTART, RLENGTH); sub(/^CN ?= ?/, "", common) }
    END { print names == "" ? common : names }
  '
}

# ZooKeeper also accepts a certificate for the address of a name, or for the name of an address.
check_names() {
  local name own names=${2,,} candidates
  candidates="${1,,} $(limited getent hosts "$1" | tr '[:upper:]' '[:lower:]')"
  set -f
  for name in ${names//,/ }; do
    for own in $candidates; do
      if [ "$name" = "$own" ] || [ "$name" = "*.${own#*.}" ]; then return; fi
      if [[ $name == *:*:* && $own == *:* ]] && [ "$(ipv6_hex "$name")" = "$(ipv6_hex "$own")" ]; then return; fi
    done
  done
  outcome address "${2//,/, }"
}
