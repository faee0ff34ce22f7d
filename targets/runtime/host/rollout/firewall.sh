# Manages the temporary rules that a firewall has during a rollout. Its bundle loads them with its own rules, also at boot.
# The executor writes them (firewall_rules.py). A comment has the same rules as JSON, so that a later run can extend them.
#: reads service
#: sets owner resumed service work

temporary_rules() {
  echo "/etc/mesosc/${service#bundle@}.rollout.nft"
}

list_temporary_rules() {
  [ ! -e "$(temporary_rules)" ] || echo "temporary-rules $service $(sed -n 's/^# rules //p' "$(temporary_rules)")"
}

# Reads the temporary rules from standard input. With an owner, it also delivers the bundle.
open_ports() {
  local problem service=$1 owner=${2-} work=$1.change resumed=""
  open_bundle
  if ! problem=$(store_temporary_rules 2>&1); then
    rm -f "new/$service.nft"
    explain "${service#bundle@} was not changed, because its new rules can't be loaded:" "$problem"
    exit 4
  fi
  if [ -n "$owner" ]; then replace_bundle "$owner"; else reload_rules; fi
}

store_temporary_rules() {
  store "new/$service.nft" cat && "$(command -v nft || echo /usr/sbin/nft)" -c -f "new/$service.nft" || return
  # If the delivery is interrupted, the next run finds the rules through their bundle.
  [ -z "$owner" ] || save_bundle || return
  mkdir -p /etc/mesosc && store "$(temporary_rules)" synced_copy "new/$service.nft" && rm "new/$service.nft" && sync
}

synced_copy() {
  cat "$1" && sync
}

close_ports() {
  local service=$1
  open_bundle
  rm -f "$(temporary_rules)" && sync && reload_rules
}

reload_rules() {
  local problem
  problem=$(run_stored_hook "$service.facts" activate) && return
  explain "The rules of ${service#bundle@} can't be loaded, so its table is unchanged:" "$problem"
  exit 4
}
