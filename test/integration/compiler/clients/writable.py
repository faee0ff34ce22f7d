"""`writable.py MODE PATH...` prints whether another client of the test's server may change each znode under PATH."""

import json
import sys
from collections.abc import Iterator
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, NoAuthError, NoNodeError


def connect(mode: str) -> KazooClient:
    tls = "TLS" in mode
    client = KazooClient(
        f"127.0.0.1:{2281 if tls else 2181}",
        timeout=120,
        connection_retry={"max_tries": -1, "max_delay": 1},
        use_ssl=tls,
        ca="ca.pem",
        certfile="other.pem",
        keyfile="other.pem",
        sasl_options={"mechanism": "DIGEST-MD5", "username": "other", "password": "s3cret"}
        if "users" in mode
        else None,
    )
    client.start(timeout=500)
    return client


def writable(client: KazooClient, path: str) -> Iterator[tuple[str, bool]]:
    """ZooKeeper checks the ACL before the version, so a write with a wrong version changes nothing."""
    with suppress(NoNodeError, NoAuthError):
        try:
            client.set(path, b"", version=2**30)
        except (BadVersionError, NoAuthError) as error:
            yield path, isinstance(error, BadVersionError)
        for child in client.get_children(path):
            yield from writable(client, f"{path}/{child}")


def main(mode: str, *paths: str) -> None:
    client = connect(mode)
    if mode == "digest":
        client.add_auth("digest", "other:s3cret")
    print(json.dumps(dict(znode for path in paths for znode in writable(client, path))))
    client.stop()


main(*sys.argv[1:])
