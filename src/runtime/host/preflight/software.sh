# Tests of installed software. Programs run as the service's user if possible, and never with the operator's environment.

# executable_version PATH USER VERSION LIBRARY_PATH: missing, broken MESSAGE, different VERSION
test_executable_version() {
  local output
  require_path "$1" || return
  become "$2"
  output=$(isolated PATH="$PATH" LD_LIBRARY_PATH="$4" "$1" --version 2>&1)
  case $? in
    0) compare_version "$3" "$output" ;;
    # The loader has failed.
    126 | 127) outcome broken "$(first_error "$output")" ;;
    *) outcome unknown "$1 --version failed: $(first_error "$output")" ;;
  esac
}

# jar_version VERSION GLOB...: missing, different VERSION, unversioned
test_jar_version() {
  local pattern jar found=() versions=""
  for pattern in "${@:2}"; do
    while IFS= read -r jar; do [ ! -e "$jar" ] || found+=("${jar##*/}"); done < <(compgen -G "$pattern")
  done
  [ ${#found[@]} != 0 ] || { require_path "$2"; return; }
  for jar in "${found[@]}"; do
    [[ $jar =~ -([0-9]+(\.[0-9]+)+) ]] || continue
    [ "${BASH_REMATCH[1]}" != "$1" ] || { outcome ok; return; }
    versions=${BASH_REMATCH[1]}
  done
  if [ -z "$versions" ]; then outcome unversioned; else outcome different "$versions"; fi
}

# Compares the version $1 with the first one in the string $2.
compare_version() {
  if [[ ! $2 =~ [0-9]+(\.[0-9]+)+ ]]; then outcome unknown "it reports no version"
  elif [ "${BASH_REMATCH[0]}" = "$1" ]; then outcome ok
  else outcome different "${BASH_REMATCH[0]}"
  fi
}

# command USER SEARCH_PATH COMMAND...: missing, failed MESSAGE
test_command() {
  local output executable
  executable=$(find_executable "$3" "$2") || { outcome missing; return; }
  become_exactly "$1" || return
  if output=$(isolated PATH="$2" LC_ALL=C "$executable" "${@:4}" 2>&1 >/dev/null); then outcome ok; else outcome failed "$(first_error "$output")"; fi
}

# tool NAME: missing
test_tool() {
  if has_command "$1"; then outcome ok; else outcome missing; fi
}

# package NAME: missing
test_package() {
  has_package "$1"
  case $? in
    0) outcome ok ;;
    1) outcome missing ;;
    *) outcome unknown "the package database can't be read" ;;
  esac
}

# installation [SERVICE]: interrupted
#
# Without a service, it is about an installation that included no daemon.
test_installation() {
  if [ $# = 1 ] && grep -qsxF -e "$1" /var/lib/mesosc/installing-daemons; then outcome interrupted
  elif [ $# = 0 ] && [ -e /var/lib/mesosc/installing ] && [ ! -s /var/lib/mesosc/installing-daemons ]; then outcome interrupted
  elif [ -d /var/lib/mesosc ] && [ ! -x /var/lib/mesosc ]; then needs_root
  else outcome ok
  fi
}

# cron: missing, stopped
test_cron() {
  if grep -qsxE 'crond?' /proc/[0-9]*/comm; then outcome ok
  elif ! has_command cron && ! has_command crond; then outcome missing
  # /proc can hide other users' processes.
  elif [ -r /proc/1/comm ]; then outcome stopped
  else needs_root
  fi
}

# Prints the path of the command $1 on the search path $2.
find_executable() {
  local found
  found=$(PATH=$2 type -P -- "$1") && [ -f "$found" ] && [ -x "$found" ] && printf %s "$found"
}

# library NAME_OR_PATH USER OLDEST_VERSION LIBRARY_PATH [SYMBOL]: missing, broken MESSAGE, unbound PATH, old VERSION
test_library() {
  local library output
  if [[ $1 == /* ]]; then library=$1 && require_path "$1" || return
  else library=$(find_library "$1" "$4") || { outcome missing; return; }
  fi
  has_command ldd || { outcome unknown "ldd is not installed"; return; }
  become "$2"
  if ! output=$(isolated PATH="$PATH" LD_LIBRARY_PATH="$4" ldd "$library" 2>&1); then outcome broken "$(first_error "$output")"
  # Java has loaded its own libraries by then.
  elif output=$(printf '%s\n' "$output" | grep -v -E 'lib(jvm|java)\.so' | grep -m 1 'not found'); then outcome broken "$output"
  elif grep -qsF -e "${5-}" "$library"; [ $? = 1 ]; then outcome unbound "$library"
  elif [[ $(readlink -f -- "$library") =~ -([0-9]+(\.[0-9]+)+)\.so$ ]] && ! printf '%s\n' "$3" "${BASH_REMATCH[1]}" | sort -C -V; then
    outcome old "${BASH_REMATCH[1]}"
  else outcome ok
  fi
}

# Searches the directories in $2, then those that Java and the frameworks' start scripts add.
find_library() {
  local directory IFS=:
  for directory in $2 /usr/local/lib{,64} /usr/lib{,64} /lib{,64} /usr/lib/*-linux-gnu{,/jni} /usr/java/packages/lib{,/*}; do
    if [ -n "$directory" ] && [ -e "$directory/$1" ]; then printf %s "$directory/$1"; return; fi
  done
  return 1
}

# java COMMAND SEARCH_PATH USER OLDEST [NEWEST]: missing, denied PATH, broken MESSAGE, unsupported VERSION
test_java() {
  local java output version
  java=$(find_executable "$1" "$2") || { if [[ $1 == /* ]] && ! require_path "$1"; then return; fi; outcome missing; return; }
  become "$3"
  user_test -x "$java" || { [ $? != 1 ] || outcome denied "$java"; return; }
  # A JDK names its version in a file, which saves starting it.
  if ! output=$(java_release "$java") && ! output=$(run_java "$java" -version); then
    # A wrapper script may need the service's environment.
    if [ "$(head -c 2 -- "$java")" = '#!' ] || lacks_memory "$output"; then outcome unknown "$java -version failed: $(java_error "$output")"
    else outcome broken "$(java_error "$output")"
    fi
    return
  fi
  [[ $output =~ (VERSION=|version\ )\"(1\.)?([0-9]+) ]] || { outcome unknown "$java reports no version"; return; }
  version=${BASH_REMATCH[3]}
  if ((version < $4 || version > ${5:-version})); then outcome unsupported "$version"; else outcome ok; fi
}

java_release() {
  local java
  java=$(readlink -f -- "$1") && [[ $java == */bin/java ]] || return
  java=${java%/bin/java}
  grep -hs -m 1 '^JAVA_VERSION="' "$java/release" || grep -hs -m 1 '^JAVA_VERSION="' "${java%/jre}/release"
}

# class_path USER CLASS_FILE ENTRY...: empty, no-class, no-jar PATH
test_class_path() {
  local entry jar jars=() readable=() has_class=""
  become_exactly "$1" || return
  for entry in "${@:3}"; do
    case $entry in
      */\*) jars+=("${entry%/*}"/*.[jJ][aA][rR]) ;;
      *) if [ -d "$entry" ]; then [ ! -e "$entry/$2" ] || has_class=yes; else jars+=("$entry"); fi ;;
    esac
  done
  # shellcheck disable=SC2016 # The second shell expands it.
  while IFS= read -r jar; do readable+=("$jar"); done < <(as_user sh -c 'for jar; do [ ! -r "$jar" ] || printf "%s\n" "$jar"; done' sh "${jars[@]}")
  if [ -z "$has_class" ] && [ ${#readable[@]} = 0 ]; then outcome empty; return; fi
  # The directory of a JAR file has the names of its classes as plain text.
  if [ -n "$has_class" ] || limited grep -qaF -e "$2" -- "${readable[@]}"; then outcome ok; elif [ $? = 1 ]; then outcome no-class; fi
  for entry in "${@:3}"; do
    [[ $entry != *.jar || $entry == *\** || " ${readable[*]} " == *" $entry "* ]] || { outcome no-jar "$entry"; return; }
  done
}

# jvm_options COMMAND SEARCH_PATH USER OPTION...: rejected MESSAGE, no-java
#
# The options must have no side effects (src/operations/preflight/java.ts).
test_jvm_options() {
  local java output
  java=$(find_executable "$1" "$2") || { outcome no-java; return; }
  become "$3"
  user_test -x "$java" || { [ $? != 1 ] || outcome no-java; return; }
  if output=$(run_java "$java" "${@:4}" -version); then outcome ok
  elif [ $? -gt 1 ] || lacks_memory "$output"; then outcome unknown "the trial failed: $(java_error "$output")"
  elif run_java "$java" -version >/dev/null; then outcome rejected "$(java_error "$output")"
  else outcome unknown "$java -version fails without them too"
  fi
}

# The trial has a different heap from the service, and shares the host's memory with it.
lacks_memory() {
  printf '%s\n' "$1" | grep -v -E '^(Unrecognized|Invalid|Improperly)' | grep -q -i -E 'heap|memory|could not reserve|unable to create'
}

java_error() {
  first_error "$(printf '%s\n' "$1" | grep -v -E '^Picked up|warning:|^Error occurred during')"
}

# Without these options, Java creates a file in /tmp, another one if it crashes, and a large heap.
run_java() {
  isolated PATH="$PATH" JAVA_TOOL_OPTIONS="-XX:-UsePerfData -XX:+SuppressFatalErrorMessage -Xms8m" "$@" 2>&1
}
