# POSIX sh; this file only defines a function, which changes nothing.

# Fails with a message unless all of these programs run. In a pipeline, a broken program looks like one that found nothing.
require_tools() (
  for tool; do
    case $tool in
      awk) awk 'BEGIN { exit }' ;;
      # BusyBox has no --version.
      *) "$tool" --version || "$tool" --help ;;
    esac >/dev/null 2>&1 </dev/null && continue
    if command -v "$tool" >/dev/null; then echo "$tool fails; repair it"; else echo "$tool is missing; install it"; fi
    return 1
  done
)
