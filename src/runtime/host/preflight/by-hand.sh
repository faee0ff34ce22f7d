# Prints the outcomes for a person. The function `describe ID OUTCOME` calls `finding` if the outcome is one.
#: internal errors unknown without_root

finding() {
  local message=$2 remedy=$3
  message=${message//\{detail\}/"$detail"} remedy=${remedy//\{detail\}/"$detail"}
  if [ "$word" = unknown ]; then unknown=$((unknown + 1)); elif [[ $1 == error* ]]; then errors=$((errors + 1)); fi
  if [ "$detail" = "this requires root" ]; then without_root=$((without_root + 1))
  else printf '%s: %s\n  --> %s\n  help: %s\n\n' "$1" "$message" "$4" "$remedy"
  fi
}

# report NODE NUMBER_OF_REQUIREMENTS
report() {
  local id word detail errors=0 unknown=0 without_root=0 answered=()
  while read -r _ id word detail; do
    [[ ! $id =~ ^[0-9]+$ ]] || { answered[id]=yes && describe "$id" "$word"; }
  done < <(preflight | sort -s -n -k 2,2)
  word=unknown detail="the script gave no result"
  for ((id = 0; id < $2; id++)); do [ -n "${answered[id]}" ] || describe "$id" unknown; done
  ((without_root == 0)) || printf "warning[requirement-unknown]: can't check %s of the requirements\n  help: run this script as root\n\n" $without_root
  if ((errors > 0)); then echo "$1 is not ready"; elif ((unknown > 0)); then echo "$1 is unknown"; else echo "$1 is ready"; fi
  ((errors + unknown == 0))
}
