"""The source files of the compiled output, and their place in Git. src/operations/output/sources.ts lists them.

`.mesosc.sources` in the output directory has these fields:

    files       the `path` and the `digest` of each source, beginning with the cluster file
    key         a digest of the random key in `.mesosc.key`, with which secrets are hashed so that they can't be guessed
    overrides   the names that were set on the command line, with -D or --as
    aliases     see `digest_aliases`
"""

import hmac
import json
import os
import re
import subprocess
from codecs import BOM_UTF8
from contextlib import suppress
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from ..base.errors import RolloutError
from ..base.wording import listed
from .history_entry import HistoryEntry

SOURCES = ".mesosc.sources"
GAP = re.compile(rb"(?:\s+|(?:#|//)(?![ \t]*mesosc[ \t]*:)[^\n\r]*|/\*.*?\*/)*", re.DOTALL)
"""Whitespace and comments, except for allow comments, which affect the plan."""


class Checkout:
    """The checkout that an output directory was compiled from.

    An output directory that was copied without its cluster file has no sources and no commit.
    """

    def __init__(self, output_dir: Path) -> None:
        self.output_dir = self.directory = output_dir
        self.overrides = self._key_digest = ""
        self._digests: dict[Path, tuple[str, bool]] = {}
        self._tokens: dict[Path, tuple[str, list[int]]] = {}
        try:
            listing = json.loads(_read(output_dir / SOURCES) or "{}")
            files = [((output_dir / each["path"]).resolve(), each) for each in listing.get("files", ())]
            self.overrides, self._key_digest = " ".join(listing.get("overrides", ())), listing.get("key", "")
            if files and _read(files[0][0]) is not None:
                self.directory = files[0][0].parent
                self._digests = {path: (each["digest"], each["isSecret"]) for path, each in files}
                for path, each in files:
                    if "tokens" in each:
                        self._tokens[path] = (each["tokens"], [int(length) for length in each["lengths"].split()])
        except (ValueError, KeyError, TypeError, AttributeError) as error:
            raise RolloutError(f"{output_dir / SOURCES} is damaged. [[Recompile]].") from error

    def require_compiled(self) -> None:
        """Refuses an output whose sources have changed since the compile.

        Missing files are ignored, because pipelines delete their secrets.
        """
        key = digest_key(self.output_dir)
        changed = []
        for path, (expected, is_secret) in self._digests.items():
            content = _read(path)
            # If the key is missing or has been replaced, the digest of a secret file can't be compared.
            if content is None or (is_secret and sha256(key).hexdigest() != self._key_digest):
                continue
            if hmac.new(key if is_secret else b"", content, sha256).hexdigest() == expected:
                continue
            if path not in self._tokens or not _has_tokens(content, *self._tokens[path]):
                changed.append(str(path))
        if changed:
            raise RolloutError(f"The compiled files are stale: {listed(changed)} changed since then. [[Recompile]].")

    @cached_property
    def commit(self) -> str:
        return (self._git("rev-parse", "--verify", "HEAD") or "") if self._digests else ""

    @cached_property
    def uncommitted(self) -> list[str]:
        """Git's object IDs for the sources that differ from the commit.

        Secret files are omitted, because an ID would allow guessing them.
        """
        if not self.commit:
            return []
        top = Path(self._git("rev-parse", "--show-toplevel") or self.directory)
        paths = [str(path) for path, (_, is_secret) in self._digests.items() if not is_secret and top in path.parents]
        status = self._git("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", *paths)
        changed = paths if status is None else [str(top / each[3:]) for each in status.split("\0") if each]
        return (self._git("hash-object", "--", *changed) or "unknown").split() if changed else []

    def descends_from(self, commit: str) -> bool:
        """Whether the checked-out commit is this commit or a later one."""
        return self._is_ancestor(commit, self.commit)

    def is_behind(self, commit: str) -> bool:
        return commit != self.commit and self._is_ancestor(self.commit, commit)

    def contains(self, other: HistoryEntry) -> bool:
        """Whether this checkout includes a deployment.

        Changes that were uncommitted in that deployment count if a later commit has them.
        """
        if not self.descends_from(other.commit) or not set(other.overrides.split()) <= set(self.overrides.split()):
            return False
        if not other.uncommitted:
            return True
        later = self._git("log", "--format=", "--raw", "--no-abbrev", "-m", f"{other.commit}..HEAD", "--") or ""
        return set(other.uncommitted.split()) <= {*later.split(), *self.uncommitted} - {"unknown"}

    def is_shallow(self) -> bool:
        return bool(self.commit) and self._git("rev-parse", "--is-shallow-repository") == "true"

    def _is_ancestor(self, earlier: str, later: str) -> bool:
        return bool(earlier and later) and self._git("merge-base", "--is-ancestor", earlier, later) is not None

    @cached_property
    def _repository(self) -> list[str]:
        """The options that select the repository; empty without one. src/support/git.ts explains why Git must not search for it."""
        root = _find_root(self.directory.resolve())
        git_dir = os.environ.get("GIT_DIR") or (root and root / ".git")
        # Git checks the repository's owner only without `--git-dir`.
        top = git_dir and _run_git(root or self.directory, "rev-parse", "--show-toplevel")
        return [f"--git-dir={Path(git_dir).absolute()}", f"--work-tree={top}"] if git_dir and top else []

    def _git(self, *words: str) -> str | None:
        return _run_git(self.directory, *self._repository, *words) if self._repository else None


def _find_root(start: Path) -> Path | None:
    """The nearest directory with a `.git`, which no commit can supply."""
    ceilings = os.environ.get("GIT_CEILING_DIRECTORIES", "").split(os.pathsep)
    excluded = {os.path.realpath(each) for each in ceilings if Path(each).is_absolute()}
    for path in (start, *start.parents):
        with suppress(OSError):
            if (path / ".git").is_file() or (path / ".git/HEAD").exists():
                return path
        if str(path.parent) in excluded:
            break
    return None


def _run_git(directory: Path, *words: str) -> str | None:
    """None if the command fails, or Git isn't installed."""
    settings = ["-c", "core.fsmonitor=", "-c", "core.hooksPath=/dev/null"]
    command = ["git", "--no-optional-locks", "--literal-pathspecs", *settings, "-C", str(directory), *words]
    names = [name for name in ("GIT_DIR", "GIT_WORK_TREE") if os.environ.get(name)]
    paths = {name: str(Path(os.environ[name]).absolute()) for name in names}
    try:
        result = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, timeout=30, check=True, env={**os.environ, **paths}
        )
    except OSError, subprocess.SubprocessError:
        return None
    return result.stdout.decode(errors="surrogateescape").rstrip("\n")


def digest_key(output_dir: Path) -> bytes:
    return _read(output_dir / ".mesosc.key") or b""


def digest_aliases(output_dir: Path) -> dict[str, str]:
    """Maps the digests of secrets in the hosts' records to the digests of the same secrets with the current `.mesosc.key`.

    It is empty unless the previous key was lost, and `mesosc certs --recover` has read the secrets back from the hosts.
    """
    try:
        return dict(json.loads(_read(output_dir / SOURCES) or "{}").get("aliases", {}))
    except (ValueError, TypeError, AttributeError) as error:
        raise RolloutError(f"{output_dir / SOURCES} is damaged. [[Recompile]].") from error


def _has_tokens(content: bytes, digest: str, lengths: list[int]) -> bool:
    """Whether only comments and spacing differ from the compiled text. `tokensOf` in sources.ts computes the arguments.

    `digest` covers the compiled tokens and their line breaks. `lengths` has each token's size in bytes, which is negative if the
    token needs no space before it. `a = 1` has the lengths [1, 1, 1], and matches `a = 1 # note`, but not `a=1`.
    """
    text = b"\n" + content.removeprefix(BOM_UTF8).replace(b"\r\n", b"\n") + b"\n"
    found, token, at = sha256(), b"", 0
    # The last, empty token consumes the comments and spaces at the end.
    for length in [*lengths, 0]:
        match = GAP.match(text, at)
        gap = match[0] if match else b""
        # Without a space before it, a comment marker can continue a path or a URL.
        if gap.startswith(b"/") or (gap.startswith(b"#") and b"://" in token) or (not gap and length > 0):
            return False
        at += len(gap) + abs(length)
        token = text[at - abs(length) : at]
        found.update((b"\n" if b"\n" in gap else b" ") + token)
    return at == len(text) and found.hexdigest() == digest


def _read(path: Path) -> bytes | None:
    """None for a file that is missing, unreadable or encrypted."""
    with suppress(OSError):
        if path.is_file() and not (content := path.read_bytes()).startswith(b"$ANSIBLE_VAULT"):
            return content
    return None
