# Sends one request of `mesosc status --ssh` to a service on this host. src/operations/status/probe/host-connection.ts reads the result.
#: reads address certificate key_store login password password_file port probe_seconds service tls
#: sets login probe_seconds

# relay REQUEST anonymous|authenticated SECONDS BYTES
#
# REQUEST is an HTTP path, or bytes as for `printf %b`; an empty one only connects. The response goes to standard output, and these
# lines to standard error:
#
#   problem TEXT         the request can't be sent
#   seconds NUMBER       how long the exchange took
#   reached ADDRESS      the service's IP address
#   connection OUTCOME   after a failure, or for an empty request; see `connection`
#   status NUMBER        the exit status of the exchange
relay() {
  local problem status=1 start=$SECONDS
  probe_seconds=$3
  problem=$(require_tools timeout cat ${tls:+openssl}) || { echo "problem on the host, $problem" >&2; return; }
  eval "$(deployed_access)"
  if [ "$2" = anonymous ]; then login=
  elif [ -z "$login" ]; then echo "problem it requires credentials, and their secret is missing" >&2; return
  fi
  if [ -n "$1" ]; then
    case $1 in
      /*) printf 'GET %s HTTP/1.1\r\nAccept: application/json, text/plain\r\n%s\n\r\n' "$1" "$(headers)" ;;
      *) printf %b "$1" ;;
    esac | exchange | head -c "$4"
    status=${PIPESTATUS[1]}
  fi
  {
    echo "seconds $((SECONDS - start))"
    echo "reached $(address_of "$address" "$probe_seconds")"
    [ "$status" = 0 ] || [ "$status" = 124 ] || echo "connection $(connection "$address" "$port")"
    echo "status $status"
  } >&2
}

# Prints assignments for the key and the credentials of the last rollout, with which the service runs now.
deployed_access() (
  tls_endpoint='' uses_tls=$tls
  # shellcheck disable=SC1090
  . "/var/lib/mesosc/$service.facts" 2>/dev/null || return
  [ -z "$key_store" ] || printf '%s=%q\n' key_store "$key_store" certificate "$certificate" password "$password" password_file "$password_file"
  # Credentials that TLS protects are never sent without it.
  if [ -n "$login" ] && [[ -n $uses_tls || -z $tls$tls_endpoint ]]; then printf 'login=%q\n' "$login"; fi
)
