# POSIX sh; this file only defines functions, which change nothing.

# Fails with a message unless all of these programs work. In a pipeline, a broken program looks like one that found nothing.
require_tools() (
  for tool; do
    output=$(echo x 2>/dev/null | try_tool "$tool" 2>/dev/null) && [ -n "$output" ] && continue
    if command -v "$tool" >/dev/null; then echo "$tool fails; repair it"; else echo "$tool is missing; install it"; fi
    return 1
  done
)

# Gives a program a trivial job that has output. No flag suits them all: OpenSSL 1.1 rejects both --version and --help.
try_tool() {
  case $1 in
    awk) awk /x/ ;;
    basename | grep) "$1" x ;;
    cut) cut -c 1 ;;
    find) find / -prune ;;
    openssl) openssl version ;;
    readlink) readlink -f / ;;
    sed) sed p ;;
    stat) stat -c %n / ;;
    tar) tar -cf - /dev/null | tar -tf - ;;
    timeout) timeout 60 echo x ;;
    tr) tr x y ;;
    *) "$1" ;;
  esac
}
