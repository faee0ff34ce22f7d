"""Fetches tarballs from a mirror on loopback, and from local files."""

import io
import os
import ssl
import subprocess
import tarfile
import threading
import unittest
from hashlib import sha512
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.steps.tarballs import fetch


def packed(directory: str) -> bytes:
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w:gz") as archive:
        archive.addfile(tarfile.TarInfo(f"{directory}/bin"))
    return content.getvalue()


GOOD = packed("zk-1")
CHECKSUM = sha512(GOOD).hexdigest()


class Mirror(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        content = self.server.files.get(self.path, b"")
        if isinstance(content, str):
            self.send_response(302)
            self.send_header("Location", content)
            self.end_headers()
            return
        self.send_response(200 if content else 404)
        self.send_header("Content-Length", str(len(content) + self.server.withheld))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_: object) -> None:
        pass


class Tarballs(unittest.TestCase):
    scheme = "http"

    def listen(self) -> HTTPServer:
        return HTTPServer(("127.0.0.1", 0), Mirror)

    def setUp(self) -> None:
        folder, self.server = TemporaryDirectory(), self.listen()
        self.folder = Path(folder.name)
        os.environ.update(XDG_CACHE_HOME=folder.name, no_proxy="*")
        self.server.files, self.server.withheld = {"/zk": GOOD, "/zk.sha512": f"{CHECKSUM}  zk\n".encode()}, 0
        threading.Thread(target=self.server.serve_forever, args=(0.01,)).start()
        for cleanup in (folder.cleanup, self.server.server_close, self.server.shutdown):
            self.addCleanup(cleanup)

    def fetch(self, **fields: str) -> Path:
        url = "" if "path" in fields else f"{self.scheme}://127.0.0.1:{self.server.server_port}/zk"
        return Path(fetch({"title": "ZK 1", "name": "zk-1", "url": url, "firstUrl": "", "sha512": "", **fields}).path)

    def refuses(self, message: str, **fields: str) -> None:
        self.assertRaisesRegex(RolloutError, message, self.fetch, **fields)
        self.assertEqual(list(self.folder.glob("mesosc/*/*")), [])

    def test_downloads_once(self) -> None:
        self.fetch()
        self.server.files = {}
        self.assertEqual(self.fetch().read_bytes(), GOOD)

    def test_replaces_a_damaged_copy(self) -> None:
        self.fetch().write_bytes(b"damaged")
        self.assertEqual(self.fetch().read_bytes(), GOOD)

    def test_prefers_the_pinned_checksum(self) -> None:
        self.refuses("differs from `sha512`", sha512="0" * 128)

    def test_broken_download(self) -> None:
        self.server.withheld = 1
        self.refuses("the connection was closed", sha512=CHECKSUM)

    def test_other_content(self) -> None:
        for content, message in (
            (packed("zk-2"), "not the binary release"),
            (b"<html>", "not a valid"),
            (b"", "Not Found"),
        ):
            self.server.files["/zk"] = content
            self.refuses(message, sha512=sha512(content).hexdigest())

    def test_follows_a_redirect(self) -> None:
        self.server.files.update({"/zk": "/archive/zk", "/archive/zk": GOOD})
        self.assertEqual(self.fetch().read_bytes(), GOOD)

    def test_version_that_has_left_the_mirror(self) -> None:
        self.server.files = {}
        self.refuses("without `mirror`, mesosc uses Apache's archive")

    def test_prefers_the_site_with_current_versions(self) -> None:
        first = f"{self.scheme}://127.0.0.1:{self.server.server_port}/current"
        self.fetch(firstUrl=first).unlink()
        self.server.files = {"/current": GOOD, "/current.sha512": CHECKSUM.encode()}
        self.assertEqual(self.fetch(firstUrl=first).read_bytes(), GOOD)

    def test_unusable_cache(self) -> None:
        (self.folder / "mesosc").touch()
        self.refuses("set XDG_CACHE_HOME")

    def test_local_file(self) -> None:
        file = self.folder / "zk-1.tar.gz"
        self.refuses("doesn't exist", path=str(file))
        file.write_bytes(GOOD)
        self.refuses("can't be verified", path=str(file))
        for encoding in ("ascii", "utf-8-sig", "utf-16"):
            Path(f"{file}.sha512").write_text(f"{CHECKSUM.upper()}\r\n", encoding)
            self.assertEqual(self.fetch(path=str(self.folder)), file)


class TarballsWithTls(Tarballs):
    scheme = "https"

    def listen(self) -> HTTPServer:
        folder = TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        request = "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256"
        for arguments in (
            "-subj /CN=ca -keyout ca.key -out ca",
            "-subj /CN=mirror -keyout key -out certificate -CA ca -CAkey ca.key -addext subjectAltName=IP:127.0.0.1",
        ):
            subprocess.run(f"{request} {arguments}".split(), cwd=folder.name, check=True, capture_output=True)
        os.environ["SSL_CERT_FILE"] = f"{folder.name}/ca"
        server, context = super().listen(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(f"{folder.name}/certificate", f"{folder.name}/key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        return server

    def test_ca_without_key_usage(self) -> None:
        """The flag is Python's default."""
        strict = ssl.create_default_context()
        strict.verify_flags |= ssl.VERIFY_X509_STRICT
        with patch("ssl.create_default_context", return_value=strict):
            self.assertEqual(self.fetch().read_bytes(), GOOD)

    def test_untrusted_certificate(self) -> None:
        del os.environ["SSL_CERT_FILE"]
        self.refuses("set SSL_CERT_FILE")

    def test_sends_no_request_without_tls(self) -> None:
        self.server.files["/zk.sha512"] = f"http://127.0.0.1:{self.server.server_port}/zk.sha512"
        self.refuses("redirects to a URL without TLS")
