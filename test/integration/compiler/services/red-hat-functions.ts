// A copy of the parts of Red Hat's /etc/rc.d/init.d/functions that our scripts use.

/** `action` returns the status of its command. */
export const redHatFunctions = `
PATH="/sbin:/usr/sbin:/bin:/usr/bin"
export PATH
umask 022
cd /
[ -z "\${COLUMNS:-}" ] && COLUMNS=80
success() {
    echo -n "[  OK  ]"
    return 0
}
failure() {
    local status=$?
    echo -n "[FAILED]"
    return $status
}
action() {
    local message status
    message=$1
    echo -n "$message "
    shift
    "$@" && success "$message" || failure "$message"
    status=$?
    echo
    return $status
}
`;
