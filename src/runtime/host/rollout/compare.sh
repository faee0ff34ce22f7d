# Compares the new files of a service with those on the host.
#
# `archive` prints the tar archive of the new files. `clashes` and `lines` skip mesosc's own libraries. In $records, each deployed
# service has:
#
#   SERVICE.tar     the deployed archive; SERVICE.files lists its paths, without the first slash
#   SERVICE.owner   the name and ID of its cluster
#   SERVICE.lines   `PATH: LINE` for each line of its files, `PATH → TARGET` for a link, or `PATH: (not shown)` for a private file
#: reads records secret_digests service

# Prints `clash PATH SERVICE OWNER` for each file that would change, although a service of a different cluster than $1 has it too.
clashes() {
  local owner path
  cd "$records" || exit
  for owner in *.owner; do
    if [ ! -e "$owner" ] || [ "$(cat "$owner")" = "$1" ]; then continue; fi
    archive | contents - | grep -xF -f "${owner%.owner}.files" | while read -r path; do
      [ ! -f "/$path" ] || is_library "$path" || matches_archive "$path" || echo "clash /$path ${owner%.owner} $(cat "$owner")"
    done
  done
}

# A symbolic link has no contents in the archive, so its target is compared.
matches_archive() {
  archive | tar -xO "$1" | cmp -s - "/$1" || [[ $(archive | LC_ALL=C tar -tv "$1") == l*" -> $(readlink "/$1")" ]]
}

# Prints `equal NAME` for each setting whose secrets are the deployed ones.
compare_secrets() {
  local deployed line
  # The variable is emptied first, so that it stays empty if the last rollout didn't store it.
  deployed=$(secret_digests='' with_deployed_variables print_secret_digests)
  if [ -z "$deployed" ]; then compare_private_files; return; fi
  while read -r line; do
    ! grep -qxF -e "$line" <<<"$deployed" || echo "equal ${line% *}"
  done <<<"$secret_digests"
}

print_secret_digests() {
  printf %s "$secret_digests"
}

# Version 0.4 stored no digests. Equal files imply equal secrets, but different files don't imply different secrets.
compare_private_files() {
  local path
  while read -r path; do
    cmp -s <(archive | tar -xO "$path") <(tar -xOf "$records/$service.tar" "$path" 2>&1) || { echo incomparable; return; }
  done < <(shown_lines | sed -n 's|^/\(.*\): (not shown)$|\1|p')
  echo all-equal
}

shown_lines() {
  archive | tar -xO "var/lib/mesosc/$service.lines"
}

# Prints `drift VISIBILITY STAMP FOUND DEPLOYED NEW PATH` for each file that has changed since the last rollout, and then `end`.
# Each version is `-` if it doesn't exist, or `=` and its Base64, including secrets. mesosc_rollout/facts/drift.py reads them.
drift() {
  local path paths deployed=$records/$service.tar
  # former.tar shows an interrupted change, after which the files are expected to differ.
  if [ -e "$deployed" ] && [ -e "$records/$service.files" ] && [ ! -e "$records/$service.change/former.tar" ] &&
    paths=$(drifted_files "$deployed" "$(<"$records/$service.files")"); then
    printf %s "$paths" | grep -vF -e "${records#/}/" | LC_ALL=C sort -u | while read -r path; do
      echo "drift $(visibility_of "/$path") $(encoded_file "/$path") $(encoded_member "$path" <"$deployed")" \
        "$(archive | encoded_member "$path") /$path"
    done
  fi
  echo end
}

# A file is public if mesosc generates it without secrets, and other users can read it.
visibility_of() {
  local known
  known=$'\n'$({ shown_lines; cat_existing "$records/$service.lines"; } 2>/dev/null)
  if [[ -f $1 && $known == *$'\n'"$1: "* && $known != *$'\n'"$1: (not shown)"* && $(stat -c %a "$1") == *[4-7] ]]; then
    echo public
  else
    echo private
  fi
}

# The time of the file's last change, and its content. As in an archive, a link has no content.
encoded_file() {
  local stamp
  stamp=$(stat -c %z "$1" 2>/dev/null) || { echo "- -"; return; }
  printf '%s =' "${stamp// /_}"
  [ -L "$1" ] || [ ! -f "$1" ] || head -c 262144 "$1" | base64 -w 0
}

encoded_member() {
  local content
  if content=$(set -o pipefail; tar -xO "$1" 2>/dev/null | base64 -w 0); then echo "=$content"; else echo -; fi
}

# Prints both sides of the operator's diff: `old PATH: LINE` for the files on the host, and `new PATH: LINE` for the new ones. The
# old side begins with the deployed version, and includes the unmanaged files that the daemon would read as settings.
lines() {
  local new known path
  new=$(shown_lines)
  known=$'\n'$new$'\n'$(cat_existing "$records/$service.lines")$'\n'
  {
    grep -m 1 '^release: ' "$records/$service.lines" 2>/dev/null
    { archive | contents -; cat_existing "$records/$service.files"; unmanaged_options "$(archive | contents -)"; overriding_files; } |
      grep -vF -e "${records#/}/" | LC_ALL=C sort -u | while read -r path; do is_library "$path" || lines_of "/$path"; done
  } | sed 's/^/old /'
  printf 'new %s\n' "${new//$'\n'/$'\n'new }"
}

# Prints the host's file $1 in the format of SERVICE.lines. $new has the new lines, and $known adds the deployed ones.
#
#   a deployed link that starts the service at boot   as it was deployed, because the system may rename it
#   a file whose new version has secrets              only whether it differs
#   a file that only its owner can access             `(not shown)`, like a file that mesosc doesn't generate
lines_of() {
  local line content
  if is_boot_link "${1#/}" && grep -qsxF -e "${1#/}" "$records/$service.files" && starts_at_boot; then grep -sF -e "$1 → " "$records/$service.lines"
  elif [ -L "$1" ]; then echo "$1 → $(readlink "$1")"
  elif [ ! -f "$1" ]; then return
  elif grep -qxF "$1: (not shown)" <<<"$new"; then
    archive | tar -xO "${1#/}" | cmp -s - "$1" && echo "$1: (not shown)" || echo "$1: (a different secret)"
  elif [ $((0$(stat -c %a "$1") & 077)) = 0 ] || [[ $known != *$'\n'"$1: "* ]]; then echo "$1: (not shown)"
  elif [ ! -s "$1" ]; then echo "$1: "
  else
    mapfile -t content <"$1"
    for line in "${content[@]}"; do
      printf '%s: ' "$1"
      without_secrets "$1" "$line"
      echo
    done
  fi
}

# Any line that mesosc didn't write may contain a secret. Only numbers and booleans for mesosc's own keys are shown.
# If mesosc wrote `tickTime=2000`, then `tickTime=3000` is shown, but `password=abc` becomes `password=(not shown)`.
without_secrets() {
  local key="" plain='^([0-9.]+[a-zA-Z]{0,6}|true|false)?$'
  [[ ! $2 =~ ^(export\ )?[A-Za-z_][A-Za-z0-9_.-]*= ]] || key=${BASH_REMATCH[0]}
  if [[ $known == *$'\n'"$1: $2"$'\n'* ]]; then printf %s "$2"
  elif [[ $known == *$'\n'"$1: $key"* && ${2#"$key"} =~ $plain ]]; then printf %s "$2"
  # In Base64 such as `c2VjcmV0MQ==`, the apparent key is the secret.
  elif [[ ${2#"$key"} =~ ^=*$ ]]; then printf '(not shown)'
  else printf '%s(not shown)' "$key"
  fi
}
