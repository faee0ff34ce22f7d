# Tests whether the host's own firewall admits ports. A port counts as admitted if any rule could apply to it, whatever its source.
#
# From run.sh come `outcome WORD [DETAIL]`, which reports the result, `needs_root`, which reports `unknown`, and `limited`, which
# runs a command with a timeout. `resolve` (network.sh) prints the IP address of a host name.

# host_firewall ADDRESS PORT...: firewalld COMMAND, firewalld! COMMAND, ufw COMMAND, ufw! COMMAND
#
# Besides `ok` and `unknown`, the outcome is the firewall that blocks ports, and the command that opens them. A port is `2181/tcp`
# or `31000-32000/tcp`. A final `!` marks a port that the service's peers need. If such a port is blocked, the outcome has the
# mark too, and is an error on a new node. If ufw admits only SSH, `192.0.2.1 2181/tcp 2888/tcp!` has this result:
#
#   ufw! ufw allow 2181/tcp && ufw allow 2888/tcp
test_host_firewall() {
  local name interface zone rules port verb mark="" command="" undecided=""
  if systemctl is-active --quiet firewalld; then name=firewalld
  elif grep -qsx ENABLED=yes /etc/ufw/ufw.conf && has_command ufw; then name=ufw
  else outcome ok && return
  fi
  [ $EUID = 0 ] || { needs_root; return; }
  interface=$(ip -o address show to "$(resolve "$1")" | awk '{ print $2; exit }')
  if [ $name = ufw ]; then rules=$(LC_ALL=C limited ufw status verbose); else zone=$(zone_of "$interface") && rules=$(firewalld_rules "$zone"); fi ||
    { outcome unknown "the rules of $name can't be read"; return; }
  for port in "${@:2}"; do
    printf '%s\n' "$rules" | admits "$port" "$interface"
    case $? in
      0) continue ;;
      2) verb="insert 1 allow" ;;
      3) undecided=${port%!} && continue ;;
      *) verb=allow ;;
    esac
    [[ $port != *! ]] || mark=! port=${port%!}
    if [ $name = ufw ]; then command+=" && ufw $verb ${port/-/:}"; else command+=" --add-port=$port"; fi
  done
  if [ -z "$command$undecided" ]; then outcome ok
  elif [ -z "$command" ]; then outcome unknown "a rule of ufw for $undecided applies to one interface, and it is unknown which interface receives the connections to $1"
  elif [ $name = ufw ]; then outcome "ufw$mark" "${command# && }"
  else outcome "firewalld$mark" "firewall-cmd --permanent --zone=$zone$command && firewall-cmd --reload"
  fi
}

zone_of() {
  { [ -n "$1" ] && limited firewall-cmd "--get-zone-of-interface=$1"; } || limited firewall-cmd --get-default-zone
}

# The settings of the zone $1 and of the zones that have sources, the ports of their services, and the direct rules and policies.
firewalld_rules() {
  local zones name
  zones=$(limited firewall-cmd --list-all-zones) || return
  zones=$(printf '%s\n' "$zones" | awk -v RS= -v zone="$1" '$1 == zone || /\n *sources: [^\n ]/')
  printf '%s\n' "$zones"
  for name in $(printf '%s\n' "$zones" | sed -nr 's/^ *services://p; s/.*service name="([^"]*)".* accept.*/\1/p'); do
    grep -hs '<port ' "/etc/firewalld/services/$name.xml" "/usr/lib/firewalld/services/$name.xml"
  done
  cat /etc/firewalld/direct.xml /etc/firewalld/policies/*.xml || true
}

# Whether the rules on standard input admit $1, such as `2181/tcp`. A range counts as admitted if both of its ends are.
# The first rule that matches decides. $2 is the interface that has the node's address. The status is:
#
#   0   admitted
#   1   no rule admits the port
#   2   a rule of ufw denies the port to all sources, so a new rule has to be inserted before it
#   3   a rule for one interface would change the result, and the receiving interface is unknown: $2 is empty (as behind NAT),
#       `lo` or a dummy interface. Such a rule `is_doubtful`.
#
# After BEGIN, each pattern of the awk program handles one kind of line, in this order:
#
#   1. any         Removes comments, log prefixes and rate limits, because `limit value="10/m"` resembles a port and a protocol.
#   2. ufw         `2888/tcp on eth1  ALLOW IN  Anywhere` is skipped if $2 is a different interface. `eth+` is a wildcard.
#   3. both        `target: ACCEPT`, `Status: inactive` and `Default: allow (incoming)` admit the ports that no rule matches.
#   4. firewalld   `ports: 2181/tcp 2888/tcp` admits these ports, and `protocols: tcp` admits all.
#   5. both        Skips a rule for a different protocol: `53/udp`, `-p udp`, `protocol="udp"`. XML's `</rule>` names no protocol.
#   6. firewalld   A rich rule (`rule ... port port="2888" protocol="tcp" accept`), a service's `<port port="2888" .../>` or a
#                  direct rule (`-p tcp --dport 2888 -j ACCEPT`). Without a port, the rule admits all ports, unless it is for
#                  ICMP or for a service, whose ports `firewalld_rules` lists separately.
#   7. ufw         The ports are the first word of `2888/tcp ALLOW IN ...`, and the second of `192.0.2.1 2888/tcp ALLOW IN ...`.
#                  `Anywhere`, or an address alone, means all ports. LIMIT admits too. DENY and REJECT count only if they are
#                  from `Anywhere`, and have no destination address.
#
# `apply` takes the ports of a rule, such as `22,2800:2900`, or nothing for all ports. For each end of $1 among them, it puts the
# status in `found[end]`. A doubtful rule only sets `possible[end, 0]` if it admits, or `possible[end, 1]` if it denies. END then
# tests for a doubtful rule that says the opposite of the status.
admits() {
  awk -v port="$1" -v interface="$2" '
    function apply(list) {
      for (count = split(list ? list : "0-65535", words, /[^-:0-9]+/); count; count--) {
        last = split(words[count], range, /[-:]/)
        for (end in ports) if (last && !(end in found) && range[1] <= ports[end] + 0 && ports[end] + 0 <= range[last]) {
          denies = /(DENY|REJECT) IN/
          if (is_doubtful) possible[end, denies] = 1
          else found[end] = 2 * denies
        }
      }
    }
    BEGIN { split(port, ports, "-"); protocol = port ~ /udp/ ? "udp" : "tcp" }
    { sub(/ # .*/, ""); gsub(/ prefix="[^"]*"|limit[-a-z]* (value=")?[0-9]+\/[a-z]+/, ""); is_doubtful = 0 }
    / IN / && match($0, / on [^ ]+/) {
      name = substr($0, RSTART + 4, RLENGTH - 4)
      sub(/ on [^ ]+/, "")
      is_doubtful = interface ~ /^(lo|dummy.*)?$/
      if (!is_doubtful && (sub(/\+$/, "", name) ? index(interface, name) != 1 : name != interface)) next
    }
    /target(: |=")ACCEPT|^Status: inactive|allow \(incoming\)/ { is_open = 1 }
    /^ *(ports|protocols):/ { for (i = 2; i <= NF; i++) if ($i ~ protocol) apply($i == protocol ? "" : $i) }
    /([^<]\/|-p |protocol( value)?=")[a-z]/ && $0 !~ protocol { next }
    /^[ \t]*rule .* accept|<port |-j ACCEPT/ && !/ (service|icmp-type) / { match($0, /port(="|s? )[0-9][-0-9,:]*/); apply(substr($0, RSTART, RLENGTH)) }
    /(ALLOW|LIMIT) IN|^[^ .]+( \(.*\))? +(DENY|REJECT) IN +Anywhere *$/ { apply($1 !~ /^Any|\.|::/ ? $1 : $2 ~ /^[0-9]/ ? $2 : "") }
    END {
      for (end in ports) {
        status = end in found ? found[end] : !is_open
        if ((end, !status) in possible) is_undecided = 1
        else if (status) exit status
      }
      exit 3 * is_undecided
    }'
}
