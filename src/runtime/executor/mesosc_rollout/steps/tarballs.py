"""Provides a verified tarball on the controller: a local file, or a download that is cached for later runs."""

import hashlib
import os
import re
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple, NoReturn

from ..base.errors import RolloutError
from ..inputs.types_generated import Tarball

SILENT_SECONDS = 60
DOWNLOAD_SECONDS = 1800
MAX_BYTES = 1 << 30


class Verified(NamedTuple):
    path: str
    sha512: str


def fetch(tarball: Tarball) -> Verified:
    try:
        return _downloaded(tarball) if tarball["url"] else _local(tarball)
    except OSError as error:
        advice = "Correct that, or `tarball`."
        if tarball["url"]:
            advice = "To download it to a different directory, set XDG_CACHE_HOME."
        raise RolloutError(f"The tarball of {tarball['title']} can't be accessed: {error}.\n{advice}") from error


def _local(tarball: Tarball) -> Verified:
    file = Path(tarball["path"])
    if file.is_dir():
        file /= f"{tarball['name']}.tar.gz"
    if not file.is_file():
        raise RolloutError(f"{file} doesn't exist. Put the tarball of {tarball['title']} there, or correct `tarball`.")
    checksum = tarball["sha512"] or _checksum_beside(file)
    if not checksum:
        raise RolloutError(f"{file} can't be verified. Set `sha512` in `software`, or add {file.name}.sha512.")
    _verify(file, str(file), checksum, tarball)
    return Verified(str(file), checksum)


def _downloaded(tarball: Tarball) -> Verified:
    url = tarball["url"]
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    file = cache / "mesosc" / hashlib.sha256(url.encode()).hexdigest()[:16] / f"{tarball['name']}.tar.gz"
    checksum = tarball["sha512"] or _checksum_beside(file)
    if file.exists() and _digest(file) == checksum:
        return Verified(str(file), checksum)
    if tarball["firstUrl"]:
        with suppress(RolloutError):
            return _download_to(file, tarball["firstUrl"], tarball)
    return _download_to(file, url, tarball)


def _download_to(file: Path, url: str, tarball: Tarball) -> Verified:
    checksum = tarball["sha512"] or _checksum_in(_download(f"{url}.sha512"))
    if not checksum:
        raise RolloutError(f"{url}.sha512 has no checksum. Correct `mirror`, or set `sha512` in `software`.")
    file.parent.mkdir(parents=True, exist_ok=True)
    partial = Path(f"{file}.{os.getpid()}.part")
    try:
        partial.write_bytes(_download(url))
        _verify(partial, url, checksum, tarball)
        partial.replace(file)
    finally:
        partial.unlink(missing_ok=True)
    Path(f"{file}.sha512").write_text(f"{checksum}  {file.name}\n")
    return Verified(str(file), checksum)


def _download(url: str) -> bytes:
    # Few runs download anything, and these modules are slow to load.
    import ssl
    from http.client import HTTPException
    from urllib.request import BaseHandler, HTTPSHandler, build_opener

    class RequireTls(BaseHandler):
        """Rejects any request without TLS, because one redirect without TLS can lead to any other site."""

        def http_request(self, _request: object) -> NoReturn:
            raise _download_error(url, "it redirects to a URL without TLS")

        ftp_request = http_request

    content, deadline = bytearray(), time.monotonic() + DOWNLOAD_SECONDS
    context = ssl.create_default_context()
    # This default flag rejects a private CA without a key usage, which curl and browsers accept.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    opener = build_opener(HTTPSHandler(context=context), *([RequireTls] if url.startswith("https:") else []))
    try:
        with opener.open(url, timeout=SILENT_SECONDS) as response:
            while chunk := response.read1(1 << 16):
                content += chunk
                if time.monotonic() > deadline or len(content) > MAX_BYTES:
                    raise _download_error(url, f"it hasn't ended after {len(content)} bytes")
            if response.length:
                raise _download_error(url, f"the connection was closed after {len(content)} bytes")
    except (OSError, HTTPException, ValueError) as error:
        reason = getattr(error, "reason", "") or error
        is_untrusted = isinstance(reason, ssl.SSLCertVerificationError)
        raise _download_error(url, str(reason), getattr(error, "code", 0), is_untrusted=is_untrusted) from error
    return bytes(content)


def _download_error(url: str, reason: str, status: int = 0, *, is_untrusted: bool = False) -> RolloutError:
    advice = "Check the controller's connection, or set `mirror` or a local `tarball` in `software`."
    if is_untrusted:
        advice = "If the site or your proxy uses a private CA, set SSL_CERT_FILE to the PEM file of that CA."
    elif status in (404, 410):
        advice = "Check `version`. Mirrors keep only current versions; without `mirror`, mesosc uses Apache's archive."
        if url.endswith(".sha512"):
            advice += " If only this file is missing, set `sha512` in `software`."
    return RolloutError(f"{url} can't be downloaded: {reason}.\n{advice}")


def _verify(file: Path, source: str, checksum: str, tarball: Tarball) -> None:
    import tarfile
    import zlib

    actual = _digest(file)
    if actual != checksum:
        origin = "`sha512` in the cluster file" if tarball["sha512"] else "its .sha512 file"
        raise RolloutError(
            f"The checksum of {source} differs from {origin}.\n  expected {checksum}\n  found    {actual}\n"
            f"Compare both with the published checksum of {tarball['title']}."
        )
    try:
        with tarfile.open(file, "r:gz") as archive:
            other = next((name for name in archive.getnames() if name.partition("/")[0] != tarball["name"]), None)
    except (tarfile.TarError, zlib.error, EOFError) as error:
        raise RolloutError(f"{source} is not a valid .tar.gz file: {error}.") from error
    # A source archive or a different version would otherwise stay on the hosts under this version's name.
    if other is not None:
        raise RolloutError(
            f"{source} is not the binary release of {tarball['title']}: it has {other!r} instead of {tarball['name']!r}."
        )


def _digest(file: Path) -> str:
    return hashlib.sha512(file.read_bytes()).hexdigest()


def _checksum_beside(file: Path) -> str:
    beside = Path(f"{file}.sha512")
    return _checksum_in(beside.read_bytes()) if beside.exists() else ""


def _checksum_in(content: bytes) -> str:
    # Zero bytes are removed, because Windows PowerShell writes UTF-16.
    found = re.search(rb"\b[0-9a-f]{128}\b", content.replace(b"\0", b"").lower())
    return found[0].decode() if found else ""
