# Tests what a node requires of its host. It changes nothing, and decides nothing: the compiler knows what each outcome means.
#
# Input: a function `requirements`, with a line `require ID TEST ARGUMENT...` for each requirement. Requirements with the
# same test and arguments can share a line, with commas between their IDs. Then call `preflight`.
#
# Output, among any other lines that a login prints:
#
#   preflight begin MILLISECONDS   the host's clock
#   preflight ID OUTCOME DETAIL    at least one line for each requirement, in any order; the detail can be empty
#   preflight end MILLISECONDS     without this line, the output is incomplete
#
# The outcome is `ok`, `unknown` with the reason as its detail, or another word that the test documents.
#
# One host can't test `clock SECONDS`, so it always reports `ok`. The caller compares the clocks of all hosts, and adds the outcome
# `skewed` (src/operations/preflight/clocks.ts).
#: environment preflight_seconds
#: internal switch

# The deadline of the tests, which all run at the same time.
preflight_seconds=${preflight_seconds:-20}

preflight() (
  set +eu
  ulimit -c 0
  export LC_ALL=C PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  local tool missing_tool=""
  cd / || exit
  # Without one of these, a test would take the tool's failure for a fact about the host.
  for tool in find timeout awk grep sed getent; do has_command $tool || missing_tool=$tool; done
  can_switch=$([ $EUID = 0 ] && chroot --userspec=1:1 --groups=1 / echo yes 2>/dev/null)
  echo "preflight begin $(milliseconds)"
  # A test that hangs on a dead network share must not hold the connection open.
  collect_outcomes < <(exec </dev/null 2>/dev/null; requirements)
  echo "preflight end $(milliseconds)"
)

# With uutils, %3N drops leading zeros.
milliseconds() {
  echo $(($(date +%s%N) / 1000000))
}

require() {
  local ids=$1
  (
    outcome started $BASHPID
    # Minimal images lack find. The tests that decide what to install don't use it.
    case $missing_tool:$2 in
      :* | find:tool | find:package | find:installation | find:cron | find:user | find:access | find:java) "test_$2" "${@:3}" ;;
      *) outcome unknown "$missing_tool is not installed" ;;
    esac
    outcome finished
  ) &
}

# Reports an outcome of the current test. The line is short enough for an atomic write.
outcome() {
  local each detail=${2//[[:cntrl:]]/ }
  for each in ${ids//,/ }; do echo "$each $1 ${detail:0:800}"; done
}

collect_outcomes() {
  local id word detail deadline=$((SECONDS + preflight_seconds)) running=() answered=()
  while [ $SECONDS -lt $deadline ] && read -r -t $((deadline - SECONDS)) id word detail; do
    case $id:$word in
      *[!0-9]*:* | :*) ;;
      *:started) running[id]=$detail ;;
      *:finished)
        unset "running[id]"
        [ -n "${answered[id]}" ] || echo "preflight $id unknown the test gave no result"
        ;;
      *) answered[id]=yes && echo "preflight $id $word $detail" ;;
    esac
  done
  for id in "${!running[@]}"; do
    kill "${running[id]}" 2>/dev/null
    echo "preflight $id unknown no result within $preflight_seconds seconds"
  done
}

# Runs a command, and kills it soon after the deadline.
limited() {
  timeout -s KILL $((preflight_seconds + 1)) "$@"
}

has_command() {
  type -P "$1" >/dev/null
}

# Prepares `as_user` for a user name or ID. `su` and `runuser` would open a session, which can create files and start services.
#
# A missing user will be created, so an ID that owns nothing stands in for it. If switching to the user requires root, this fails,
# and commands run as the current user.
become() {
  local uid groups
  switch=()
  if [ "$1" = root ] && [ $EUID = 0 ]; then return 0; fi
  if uid=$(id -u -- "$1"); then groups=$(id -G -- "$1"); elif [[ $1 =~ ^[0-9]+$ ]]; then uid=$1 groups=$1; else uid=65533 groups=65533; fi
  [ "$uid" != $EUID ] || return 0
  [ -n "$can_switch" ] || return
  switch=(chroot "--userspec=$uid:${groups%% *}" "--groups=${groups// /,}" /)
}

as_user() {
  limited "${switch[@]}" "$@"
}

# Runs a command as that user, with only two variables: $1 and $2, as NAME=VALUE. `env` would take a path with `=` for another one.
isolated() {
  # shellcheck disable=SC2016 # The second shell expands it.
  as_user env -i "$1" "$2" /bin/sh -c 'exec "$0" "$@"' "${@:3}"
}

# `test` as that user. It must be a shell's own, because that of uutils ignores supplementary groups and ACLs.
user_test() {
  if [ ${#switch[@]} = 0 ]; then test "$@"; else as_user /bin/sh -c 'test "$@"' sh "$@"; fi
}

# `become`, for a test that makes sense only as that user. If it fails, it has reported the outcome `unknown`.
become_exactly() {
  become "$1" && return
  if [ $EUID = 0 ]; then outcome unknown "can't switch to the user $1"; else needs_root; fi
  return 1
}

# Reports that the current user lacks a permission. So does root on an NFS share with `root_squash`.
needs_root() {
  if [ $EUID = 0 ]; then outcome unknown "permission denied, even for root"; else outcome unknown "this requires root"; fi
}

# Prints the first line of $1 that is an error message, or else the first line.
first_error() {
  printf '%s\n' "$1" | grep -i -m 1 -E "error|unrecognized|invalid|improperly|cannot|can't|denied|failed|no such" || printf %s "${1%%$'\n'*}"
}
