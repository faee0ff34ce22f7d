# POSIX sh; this file only defines functions, which change nothing.

# Fails with a message unless all of these programs work. In a pipeline, a broken program looks like one that found nothing.
require_tools() (
  for tool; do
    output=$(try_tool "$tool" 2>/dev/null) && [ -n "$output" ] && continue
    if command -v "$tool" >/dev/null; then echo "$tool fails; repair it"; else echo "$tool is missing; install it"; fi
    return 1
  done
)

# Gives a program a trivial job that has output. No flag suits them all: OpenSSL 1.1 rejects both --version and --help.
# The program replaces the subshell, and reads a file that every host has, because processes take most of the time.
try_tool() {
  case $1 in
    awk) set -- awk /./ ;;
    basename | grep) set -- "$1" . ;;
    cut) set -- cut -c 1 ;;
    find) set -- find / -prune ;;
    openssl) set -- openssl version ;;
    readlink) set -- readlink -f / ;;
    sed) set -- sed p ;;
    stat) set -- stat -c %n / ;;
    tar) tar -cf - /dev/null | tar -tf -; return ;;
    timeout) set -- timeout 60 echo x ;;
    tr) set -- tr x y ;;
  esac
  exec "$@" </etc/passwd
}
