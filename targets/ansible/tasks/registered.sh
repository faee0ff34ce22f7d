# Whether agents are registered, by the list of the leading master. What an agent says about itself is true as soon as it has found a
# master, also if that refuses it. This runs on a machine with a master.
#
#   clock                  prints the leader's time in seconds. It waits for a leader for ${tries:-300} seconds.
#   registered TIME ID...  waits until the leader lists these agents as active, with a registration since then: one that is newer than
#                          their restart. After ${tries:-300} seconds, it prints the missing ones and returns 1, or says why it can't
#                          ask and returns 2.
registered() {
  local since=$1 started=$SECONDS list missing failure id
  shift
  while :; do
    missing='' failure=0
    list=$(as_deployed members) || failure=$?
    if [ $failure = 0 ]; then
      for id; do
        is_member "$id" "$since" || missing="$missing$id"$'\n'
      done
      [ -n "$missing" ] || return 0
    fi
    # Waiting doesn't change a refusal.
    if [ $failure = 3 ] || [ $((SECONDS - started)) -ge "${tries:-300}" ]; then break; fi
    sleep 1
  done
  if [ $failure = 0 ]; then printf %s "$missing"; return 1; fi
  echo "$list"
  return 2
}

clock() {
  local list failure deadline=$((SECONDS + ${tries:-300}))
  until list=$(as_deployed members); do
    failure=$?
    if [ $failure = 3 ] || [ $SECONDS -ge $deadline ]; then echo "$list"; return 2; fi
    sleep 1
  done
  echo "clock ${list%%$'\n'*}"
}

# For a subshell. Prints the leader's time, and a line with the fields of each agent. Or says why not, and returns 3 if it is refused.
members() {
  local answer page place first fields
  local address=$address port=$port
  answer=$(ask "$request")
  if ! matches "$leads"; then
    answer=$(ask "$members_leader")
    ! refusal "$members_leader" || return 3
    place=$(sed -nE 's|^[Ll]ocation: ([a-z]+:)?//([^/]+).*|\2|p' <<<"$answer")
    if [ -z "$place" ]; then echo "The master at $address:$port knows no leader."; return 2; fi
    address=${place%:*} port=${place##*:}
  fi
  for page in $members_pages; do
    answer=$(ask "$page")
    ! refusal "$page" || return 3
    # A part of a list would have too few agents.
    if ! matches '^HTTP/1.[01] 200' || [ "${answer: -1}" != "}" ]; then continue; fi
    date -d "$(sed -n 's/^[Dd]ate: //p' <<<"$answer")" +%s
    fields=$(sed -E "s/.*$members_list//" <<<"$answer" | grep -oE -e "$members_fields" | tr '\n' ' ')
    # Releases have the fields in different orders.
    first=${fields%%:*}
    sed "s/ $first:/\n$first:/g" <<<"$fields"
    return 0
  done
  echo "The leading master at $address:$port doesn't list its agents."
  return 2
}

# Gets an id and the time of the oldest registration that counts. The only numbers of an agent are the times of its registrations.
is_member() {
  local own time
  own=$(grep -F -e ":\"$1\"" <<<"$list") || return 1
  time=$(grep -oE ':[0-9]+' <<<"$own" | tail -n 1)
  if grep -qE -e "$members_lost" <<<"$own" && ! grep -qE -e "$members_deactivated" <<<"$own"; then return 1; fi
  [ "${time#:}" -ge "$2" ]
}

# Says why a page isn't answered, and which setting is the cause. Fails if there was no refusal.
refusal() {
  local pattern meaning
  if matches '^HTTP/1.[01] 401'; then echo "The master at $address:$port refuses the login of the cluster file."; return; fi
  while IFS=$'\t' read -r pattern meaning; do
    if matches "$pattern"; then echo "The master at $address:$port doesn't answer: ${meaning/\{page\}/$1}."; return; fi
  done <<<"$refusals"
  return 1
}
