# Reads the certificate in a PEM, JKS or PKCS#12 file. It doesn't use keytool, which costs a start of Java and may be missing.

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
  require_file "$1" || return
  has_command openssl || { outcome unknown "openssl is not installed"; return; }
  if [ -n "$5" ]; then
    require_file "$5" || return
    password=$(<"$5") && password=${password%$'\r'}
  fi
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
  value=$(certificate_field "$1" "$2") && date -d "$value" +%s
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
  local output legacy
  # OpenSSL 3 needs the flag for the ciphers that Java 8 uses.
  for legacy in "" -legacy; do
    if output=$(KEYSTORE_PASSWORD=$password limited openssl pkcs12 $legacy -in "$1" -nokeys -clcerts -passin env:KEYSTORE_PASSWORD 2>&1); then
      printf '%s\n' "$output" | latest_certificate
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
jks_certificate() {
  local bytes hex
  hex=$(od -An -v -tx1 -- "$1" | tr -d ' \n')
  if can_verify_password; then
    [ "$({ printf %s "$password" | sed 's/./\x00&/g'; printf 'Mighty Aphrodite'; head -c -20 -- "$1"; } | sha1sum)" = "${hex: -40}  -" ] || return 2
  fi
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
