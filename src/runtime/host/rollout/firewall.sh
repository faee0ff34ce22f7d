# Manages the temporary rules that a firewall has during a rollout. Its bundle loads them with its own rules, also at boot.
# The executor writes them (firewall_rules.py). A comment has the same rules as JSON, so that a later run can extend them.
#
# Here, $service is the name of the firewall's bundle of files (bundles.sh), such as `bundle@prod-firewall`.
#: reads records service
#: sets service

temporary_rules() {
  echo "/etc/mesosc/${service#bundle@}.rollout.nft"
}

list_temporary_rules() {
  [ ! -e "$(temporary_rules)" ] || echo "temporary-rules $service $(sed -n 's/^# rules //p' "$(temporary_rules)")"
}

# list_connections PLANNED SAME. A busy host has many connections, so they are listed only if a firewall is about to change.
# The loop covers the words of PLANNED, which include the names of the cluster file's bundles, and the .owner files of the firewalls
# on this host. SAME has the names of the bundles that don't change, between spaces.
list_connections() {
  local planned=$1 same=$2 name
  for name in $planned "$records"/bundle@*-firewall.owner; do
    [ ! -e "$name" ] || name=${name%.owner}
    if [[ $name != *-firewall || $same == *" ${name##*/} "* ]]; then continue; fi
    established_connections || echo "connected unknown"
    dynamic_ports || echo "dynamic-ports unknown"
    return
  done
}

# Prints the kernel's range of random ports, and then the reserved ports and those of sshd, which the firewall leaves alone
# (targets/runtime/host/firewall/script.hbs): `dynamic-ports 32768 60999 40000,50000-50010,2222`.
dynamic_ports() {
  local range reserved port
  range=$(cat /proc/sys/net/ipv4/ip_local_port_range) && reserved=$(cat /proc/sys/net/ipv4/ip_local_reserved_ports) || return
  for port in $(ssh_ports); do reserved+=,$port; done
  echo "dynamic-ports $range ${reserved#,}"
} 2>/dev/null

ssh_ports() {
  cat /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf |
    sed -nE 's/^\s*(Port(\s|=)+|ListenAddress(\s|=)+(\[\S*\]|[^: ]*):)([0-9]+)(\s.*)?$/\5/Ip'
}

# Prints each address as hexadecimal digits in network order. In /proc, each group of four bytes is in the host's order.
# If 192.0.2.9 is connected to port 2181 of this host, 192.0.2.1, the lines are `connects-from C0000201` (an own address) and
# `connected 0885 C0000209` (the port and the client). The state 0A means listening, and 01 established.
# The network of a bridge for containers (table.hbs) is printed with its mask: `bridge docker0 AC110000 FFFF0000`.
established_connections() {
  local order tables=(/proc/self/net/route /proc/self/net/tcp)
  [ ! -e /proc/self/net/tcp6 ] || tables+=(/proc/self/net/tcp6)
  order=$(printf '\0\1' | od -An -tx2) || return
  awk -v order="$order" '
    function decoded(hex,    i, result) {
      for (i = 0; i < length(hex); i += 2) result = result substr(hex, 1 + (order ~ /0001/ ? i : i + 6 - 2 * (i % 8)), 2)
      sub(/^00000000000000000000FFFF/, "", result)
      return result
    }
    FILENAME ~ /route$/ {
      if ($1 ~ /^(docker0|mesos-bridge|mesos-cni0)$/ && $3 == "00000000") print "bridge", $1, decoded($2), decoded($8)
      next
    }
    { rows++; split($2, near, ":"); split($3, far, ":") }
    $4 == "0A" { listening[near[2] " " (near[1] ~ /^0+$/ ? "any" : decoded(near[1]))] }
    $4 == "01" { own[decoded(near[1])]; established[near[2] " " decoded(far[1]) " " decoded(near[1])] }
    END {
      for (each in own) print "connects-from", each
      for (each in established) {
        split(each, words, " ")
        is_incoming = (words[1] " any") in listening || (words[1] " " words[3]) in listening
        if (is_incoming && !(words[2] in own)) connected[words[1] " " words[2]]
      }
      for (each in connected) print "connected", each
      exit rows == 0
    }' "${tables[@]}"
}

# open_ports BUNDLE [OWNER]: reads the temporary rules from standard input. If the bundle's own files have to be delivered too,
# the executor passes OWNER, the cluster that the bundle belongs to.
open_ports() {
  local problem service=$1 owner=${2-}
  open_under_lock
  if ! problem=$(store_temporary_rules "$owner" 2>&1); then
    rm -f "new/$service.nft"
    explain "${service#bundle@} was not changed, because its new rules can't be loaded:" "$problem"
    exit 4
  fi
  if [ -n "$owner" ]; then replace_bundle "$owner"; else reload_rules; fi
}

# store_temporary_rules OWNER
store_temporary_rules() {
  local owner=$1
  write_atomically "new/$service.nft" cat && "$(command -v nft || echo /usr/sbin/nft)" -c -f "new/$service.nft" || return
  # This records the bundle, so that the next run finds the rules through it if the delivery is interrupted.
  [ -z "$owner" ] || save_bundle "$owner" || return
  mkdir -p /etc/mesosc && write_atomically "$(temporary_rules)" synced_copy "new/$service.nft" && rm "new/$service.nft" && sync
}

# `write_atomically` renames its file afterward. If the content weren't on the disk by then, a power cut could leave an empty file.
synced_copy() {
  cat "$1" && sync
}

close_ports() {
  local service=$1
  open_under_lock
  rm -f "$(temporary_rules)" && sync && reload_rules
}

reload_rules() {
  local problem
  problem=$(run_stored_hook "$service.facts" activate) && return
  explain "The rules of ${service#bundle@} can't be loaded, so its table is unchanged:" "$problem"
  exit 4
}
