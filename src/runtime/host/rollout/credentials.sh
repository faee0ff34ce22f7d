# Decides where requests with credentials go. The other scripts must call `ask` and `post` only through these functions.
# If the service is configured with TLS, even in addition to plaintext, $login is sent only to $tls_endpoint (ADDRESS:PORT).
#
# `ask` and `post` (lib/requests.sh) send a GET and a POST request to $address and $port. They use TLS if $tls isn't empty, and
# add $login (USER:PASSWORD) if that isn't empty.
#: reads login possible_tls_endpoint tls tls_endpoint
#: sets address login port tls

# The TLS endpoint of the new configuration. `with_deployed_variables` replaces $tls_endpoint with that of the last rollout, but
# leaves this variable. The two differ while a rollout enables TLS, when the service may or may not accept it yet.
possible_tls_endpoint=${tls_endpoint-}

# Sends a command or an HTTP GET request. Prints nothing if there is no response.
query() {
  if [[ $1 == /* ]]; then with_credentials ask "$1"; else ask "$1"; fi
}

# The same as `query`, with the address and the credentials of the last rollout, with which the service is running.
fetch_page() {
  with_deployed_variables query "$1"
}

# Runs a command that sends an HTTP request. Plaintext is anonymous at first, because the port may expect TLS by now.
with_credentials() {
  local response secure=${tls_endpoint:-$possible_tls_endpoint}
  if [ -n "${tls-}" ] || [ -z "${login-}" ]; then "$@"; return; fi
  response=$(login='' "$@")
  if [[ $response != HTTP/1.[01]\ 40[13]* ]]; then printf %s "$response"; return; fi
  response=$([ -z "$secure" ] || tls=yes address=${secure%:*} port=${secure##*:} "$@")
  # Without a TLS response, the credentials are only sent in plaintext if the service isn't configured with TLS.
  if [ -n "$response" ]; then printf %s "$response"
  elif [ -n "${tls_endpoint-}" ]; then echo "Credentials withheld"
  else "$@"
  fi
}
