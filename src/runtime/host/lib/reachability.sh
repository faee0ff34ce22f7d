# Tests whether this host can connect to its peers. This file only defines functions, which change nothing.

# `test_connections 192.0.2.2:5050` prints `connects 192.0.2.2:5050 yes`, or `no` or `unknown`. The tests run at the same time.
test_connections() {
  local place
  for place; do
    echo "connects $place $(can_connect "${place%:*}" "${place##*:}")" &
  done
  wait
}

# Unlike `connection`, this distinguishes a dropped packet from a test that couldn't run. It sends no data, so TLS doesn't matter.
# Linux sends a third SYN after three seconds, and takes as long to report that a host on its network doesn't respond.
can_connect() {
  local resolved output
  # A master advertises an IP address, so its peers don't depend on this name.
  resolved=$(address_of "$1" 4) || { echo unknown; return; }
  # shellcheck disable=SC2016 # The second bash expands it.
  output=$(LC_ALL=C timeout 4 bash -c 'echo connecting && exec 3<>"/dev/tcp/$0/$1"' "$resolved" "$2" 2>&1)
  case $?:$output in
    0:*) echo yes ;;
    124:connecting* | *"Connection refused"* | *"No route to host"* | *"is unreachable"*) echo no ;;
    *) echo unknown ;;
  esac
}
