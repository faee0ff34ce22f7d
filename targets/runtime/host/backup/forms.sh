# Converts a backup, in any form that people keep it in, to a tar file with the names that `take` writes.
# src/surfaces/cli/commands/restore/plain-archive.ts accepts the same forms, and test/helpers/archive-forms.ts has the cases for both.
#: sets plain repacked

repacked=""

# Sets `plain` to $1 or to a temporary copy. $1 is a tar file, a compressed one, or an unpacked backup.
require_plain() {
  local listed top
  local -a members
  plain=$1
  if [ -f "$1/backup.properties" ]; then
    listed=$(find "$1/" -mindepth 1 -printf '%M 0 0 0 0 %P\n' | plain_names) || fail "$1 $listed"
  else
    require_tar "$1"
    listed=$(tar -tvP --force-local --numeric-owner --quoting-style=literal -f "$1" 2>/dev/null | plain_names) ||
      fail "$1 $(grep -v '^[./]' <<<"$listed" || echo "is damaged: it is truncated, or can't be read.")"
    [[ $listed == *$'\n.converted' ]] || return 0
  fi
  mapfile -t members < <(sed -n 's|^/||p' <<<"$listed")
  repacked=$(mktemp -d -p "${TMPDIR:-/var/tmp}") || fail "can't create a temporary directory."
  plain=$repacked/plain.tar top=$1
  if [ ! -d "$1" ]; then
    top=$repacked/unpacked/$(sed -n 's/^\.top //p' <<<"$listed")
    mkdir "$repacked/unpacked"
    attempt "can't unpack $1 in $repacked: %s." tar -x --force-local --no-same-owner --warning=none -f "$1" -C "$repacked/unpacked"
  fi
  attempt "can't write to $repacked: %s." tar -c --hard-dereference -f "$plain" -C "$top" "${members[@]}"
  rm -rf -- "$repacked/unpacked"
}

require_tar() {
  local start format program=gzip
  [ -f "$1" ] && [ -r "$1" ] || fail "can't read the file $1."
  case $(head -c 4 <"$1" | od -An -tx1 | tr -d ' ') in
    fd377a58) program=xz ;;
    425a68*) program=bzip2 ;;
    28b52ffd) program=zstd ;;
    504b*) format=zip ;;
    377abcaf) format=7z ;;
  esac
  command -v $program >/dev/null || fail "$1 is compressed with $program, which is not installed."
  start=$($program -cdf <"$1" 2>/dev/null | head -c 262 | od -An -v -tx1 | tr -d ' \n')
  # The word `ustar`.
  [ "${start:514}" != 7573746172 ] || return 0
  [ -n "${format-}" ] || fail "$1 is encrypted, damaged, or not a mesosc backup: it isn't a tar archive."
  fail "$1 is in $format format, which mesosc doesn't read. Unpack it, and name the resulting tar file or directory."
}

# Reads the output of `tar -tv`. Prints `/NAME` for each member, `.top DIRECTORY`, and `.converted` unless the archive has exactly
# those names. Or it fails, and prints the end of a sentence about the archive.
plain_names() {
  awk '
    function refuse(what) { print "contains " given ", which " what "."; failed = 1; exit 1 }
    BEGIN {
      data = "data/version-2/(snapshot[.][0-9a-f]+([.]gz|[.]snappy)?|(accepted|current)Epoch)|log/version-2/log[.][0-9a-f]+"
      member = "/(backup[.]properties|SHA256SUMS|data/replicated_log/[^/]+|" data ")$"
    }
    {
      given = $0
      sub(/^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +/, "", given)
      name = "/" given
      while (gsub("/[.]?/", "/", name)) continue
      if (given ~ /^\// || name ~ /\/[.][.](\/|$)/) refuse("leads outside the archive")
      if ($0 !~ /^[-d]/) refuse("isn\047t a regular file")
      if ($0 ~ /^d/ || name ~ "/([.]_[^/]*|[.]DS_Store)$") { converted = 1; next }
      if (!match(name, member) || (count && substr(name, 1, RSTART) != top)) refuse("isn\047t part of a backup")
      top = substr(name, 1, RSTART); name = substr(name, RSTART)
      if (name in seen) refuse("occurs twice")
      seen[name]; names[++count] = name
      if (name != "/" given) converted = 1
    }
    END {
      if (failed) exit 1
      if (!("/backup.properties" in seen)) { print "is damaged, or not a mesosc backup: it has no backup.properties."; exit 1 }
      for (i = 1; i <= count; i++) print names[i]
      print ".top " top
      if (converted) print ".converted"
    }'
}
