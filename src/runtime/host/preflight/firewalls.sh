# Tests whether the host's own firewall admits ports. A port counts as admitted if any rule could apply to it, whatever its source.

# host_firewall ADDRESS PORT...: firewalld COMMAND, firewalld! COMMAND, ufw COMMAND, ufw! COMMAND
#
# A port is `2181/tcp` or `31000-32000/tcp`. If a blocked one ends with `!`, so does the outcome. The command opens all blocked ports.
test_host_firewall() {
  local name zone rules port mark="" command=""
  if systemctl is-active --quiet firewalld; then name=firewalld
  elif grep -qsx ENABLED=yes /etc/ufw/ufw.conf && has_command ufw; then name=ufw
  else outcome ok && return
  fi
  [ $EUID = 0 ] || { needs_root; return; }
  if [ $name = ufw ]; then rules=$(limited ufw status verbose); else zone=$(zone_of "$1") && rules=$(firewalld_rules "$zone"); fi ||
    { outcome unknown "the rules of $name can't be read"; return; }
  for port in "${@:2}"; do
    printf '%s\n' "$rules" | admits "${port%%[-/]*}" && continue
    [[ $port != *! ]] || mark=! port=${port%!}
    if [ $name = ufw ]; then command+=" && ufw allow ${port/-/:}"; else command+=" --add-port=$port"; fi
  done
  if [ -z "$command" ]; then outcome ok
  elif [ $name = ufw ]; then outcome "ufw$mark" "${command# && }"
  else outcome "firewalld$mark" "firewall-cmd --permanent --zone=$zone$command && firewall-cmd --reload"
  fi
}

zone_of() {
  local interface
  interface=$(ip -o address show to "$(resolve "$1")" | awk '{ print $2; exit }')
  { [ -n "$interface" ] && limited firewall-cmd "--get-zone-of-interface=$interface"; } || limited firewall-cmd --get-default-zone
}

# The settings of the zone $1 and of the zones that have sources, the ports of their services, and the direct rules and policies.
firewalld_rules() {
  local zones name
  zones=$(limited firewall-cmd --list-all-zones) || return
  zones=$(printf '%s\n' "$zones" | awk -v RS= -v zone="$1" '$1 == zone || /\n *sources: [^\n ]/')
  printf '%s\n' "$zones"
  for name in $(printf '%s\n' "$zones" | sed -nr 's/^ *services://p; s/.*service name="([^"]*)".*/\1/p'); do
    grep -hs '<port ' "/etc/firewalld/services/$name.xml" "/usr/lib/firewalld/services/$name.xml"
  done
  cat /etc/firewalld/direct.xml /etc/firewalld/policies/*.xml || true
}

# Whether the rules on standard input have the port $1, a range around it, or a rule for all ports.
admits() {
  awk -v port="$1" '
    /target(: |=")ACCEPT|^ *protocols:.* tcp|^Status: inactive|allow \(incoming\)|^(Anywhere|[0-9]+\.|[0-9a-f:]*::).* ALLOW/ { found = 1 }
    /^[ \t]*rule .* accept/ && !/ (port|service|icmp-type) / { found = 1 }
    / (reject|drop|DENY|REJECT)/ { next }
    {
      for (count = split($0, words, /[^-:0-9]+/); count; count--) {
        last = split(words[count], range, /[-:]/)
        if (last && range[1] != "" && range[1] <= port + 0 && port + 0 <= range[last] + 0) found = 1
      }
    }
    END { exit !found }'
}
