"""The result of probing one service on one host. host/rollout/probe.sh prints it.

The lines `report zookeeper status leading`, `report zookeeper data present` and `report zookeeper end` become
`ProbeResult("leading", data="present")`. Its `describe("z1")` is "z1 is the leader".
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

HEALTHY = ("working", "leading", "sole", "forwarding")
NOT_RUNNING = ("new", "stopped", "paused")
NOT_SERVING = (*NOT_RUNNING, "restarting", "starting")

DESCRIPTIONS = {
    "working": "is healthy",
    "leading": "is the leader",
    # It leads without the votes of others, as a standalone server does.
    "sole": "is the leader",
    "forwarding": "is a standby whose leader doesn't answer its requests",
    # A `new` service was never deployed here. A `paused` one was stopped by a rollout or a restore, until it gets new files.
    "new": "is not running",
    "stopped": "is stopped",
    "paused": "is stopped",
    "restarting": "has exited",
    "starting": "is running but not ready",
    "refused": "rejects the health check's credentials",
    "unknown": "doesn't answer the health check",
    "busy": "is being changed by another process",
    "unreachable": "can't be reached",
}


@dataclass(frozen=True)
class ProbeResult:
    status: str
    """A key of DESCRIPTIONS."""
    time: float = 0
    """When the probe ended, by the controller's clock."""
    error: str = ""
    """Why the host can't be reached."""
    has_lock: bool = False
    clock: tuple[str, int] = ("", 0)
    """The host's boot ID and uptime."""
    pid: str = ""
    zxid: int | None = None
    """The ID of the server's last transaction, read after the probe has committed a transaction of its own."""
    agent_id: str = ""
    """The ID under which a Mesos agent has registered."""
    advertised: str = ""
    """The `ADDRESS:PORT` at which the other masters connect to a Mesos master; empty if that is unknown."""
    is_empty: bool = False
    """Whether the service is serving, and has no data that clients wrote."""
    data: str = "unknown"
    """The state of the data directory: `present`, `unmounted`, `unknown` if it can't be checked, or one of these:

    lost     it had data at the last start, and is empty or missing now
    none     it is empty or missing, and no start has recorded any data
    unused   the service has no data directory
    """
    data_detail: str = ""
    """The affected path, or why the state of the data is unknown."""
    data_id: str = ""
    """A label that is stored with the data. Members with different IDs have different histories."""
    is_corrupt: bool = False
    """Whether the service is down, and has logged that it can't load its data.

    The log may be outdated, so only advice relies on this.
    """
    is_log_stalled: bool = False
    """Whether the status is `unknown` because the server no longer writes its transaction log. Only messages rely on this."""
    log_writes: str = ""
    """`failed`, `suspected` or `unknown`, as host/lib/log-writes.sh defines them; empty if its log is intact, or it isn't running."""
    mismatches: int | None = None
    """How often a ZooKeeper server's data has differed from a leader's digest since its start; None if that is unknown."""
    mismatch_growth: int | None = None
    """How many mismatches it has counted during a write. Only probed if it had counted some before."""
    log_unchecked_reason: str = ""
    """Why a stalled transaction log would go unnoticed on this healthy server. Only messages rely on this."""
    epoch: int | None = None
    """The highest epoch in a ZooKeeper server's data; 0 without data, and None if it is unknown."""
    undo: str = ""
    """`possible` if a restore that has started the server can be undone there; otherwise `used`, `unkept` or `unknown`.

    `undo_state` in host/rollout/restore-undo.sh explains those values.
    """
    stopped_by: str = ""
    """Who took the service out of service with `mesosc stop`, as `by USER on TIME (REASON)`; empty if nobody did."""
    diverged_as: str = ""
    """Its `Divergence.part_of` at the time of that stop."""
    port_holder: str = ""
    """A process that holds the service's port, but isn't part of the service."""
    connectivity_problem: str = ""
    """Why the peers couldn't connect to the service after a restart."""
    peer_problems: Mapping[str, str] = frozendict()
    """Why the service couldn't connect to a peer after a restart, by peer."""
    expired_peers: tuple[str, ...] = ()
    """The peers whose problem is an expired certificate."""
    has_expired: bool | None = False
    """Whether a master presents an expired certificate to peers that verify it; None if it can't be read."""

    @property
    def is_serving(self) -> bool | None:
        """Whether the service is healthy; None if that is unknown."""
        if self.status in HEALTHY:
            # A service that runs although it was taken out of service can't be relied on, but isn't down either.
            return None if self.stopped_by else True
        return False if self.status in NOT_SERVING else None

    @property
    def is_leader(self) -> bool:
        return self.status in ("leading", "sole")

    @property
    def is_reached(self) -> bool:
        return self.status != "unreachable"

    @property
    def has_lost_data(self) -> bool:
        """Whether a member lacks the data that it should have. A new member has none either, so callers have to exempt it.

        An empty directory is fine for a service that is serving, and to which no client has written yet.
        """
        return self.data == "lost" or (self.data == "none" and not self.is_empty)

    @property
    def has_damaged_log(self) -> bool:
        """Whether a running ZooKeeper server may have writes in its memory that it couldn't load from its disk."""
        return self.log_writes in ("failed", "suspected")

    @property
    def is_unmanaged_standalone(self) -> bool:
        """Whether this is a standalone server whose data has no ID. A package starts such a server on a reinstalled host."""
        return self.status == "sole" and self.data == "present" and not self.data_id

    @property
    def is_out_of_service(self) -> bool:
        return bool(self.stopped_by) and self.status == "stopped"

    def has_exited_since(self, then: ProbeResult) -> bool:
        return self.status in (*NOT_RUNNING, "restarting") or bool(then.pid and self.pid and then.pid != self.pid)

    def why_unread(self, host: str) -> str:
        """Why the service's data can't be checked. Empty if the data was read, or is known to be missing."""
        if self.data == "unmounted":
            return f"{self.data_detail} is not mounted"
        return (self.data_detail or self.describe(host)) if self.data == "unknown" else ""

    def describe(self, host: str, is_standalone: bool = False) -> str:
        """`is_standalone` is set for a server that should have joined other members; see `standalone_members`."""
        if is_standalone:
            return f"{host} runs standalone"
        if self.is_out_of_service:
            return f"{host} is out of service"
        if self.is_log_stalled:
            return f"{host} has stopped writing its transaction log (check its disk)"
        return f"{host} {DESCRIPTIONS[self.status]}" + (f" ({self.error})" if self.error else "")


def standalone_members(probe_results: Mapping[str, ProbeResult]) -> list[str]:
    """The servers of an ensemble that serve on their own, although other members run or have the data. They have no vote.

    The only server of an ensemble that is about to grow isn't one of them.
    """
    deployed = [host for host, each in probe_results.items() if each.status != "new"]
    return [host for host in deployed if probe_results[host].status == "sole"] if deployed[1:] else []


def words_after(keyword: str, lines: Sequence[str]) -> list[str]:
    """The rest of each line that starts with the keyword. A login shell can print other lines."""
    prefix = f"{keyword} "
    return [line[len(prefix) :].strip() for line in lines if line == keyword or line.startswith(prefix)]


def _describe_stop(marker: str) -> str:
    time, user, reason, *_ = [*marker.split(" ", 2), "", ""]
    if not user or not marker.isprintable():
        return "by an unknown user"
    return f"by {user} on {time[:16].replace('T', ' ')} UTC" + (f" ({reason})" if reason else "")


def parse_probe_result(service: str, lines: Sequence[str], time: float) -> ProbeResult | None:
    """None if the lines have no complete probe of the service."""
    own = words_after(f"report {service}", lines)

    def value(name: str) -> str:
        return next(iter(words_after(name, own)), "")

    if value("status") not in DESCRIPTIONS or "end" not in own:
        return None
    boot, _, uptime = value("clock").partition(" ")
    data, _, detail = value("data").partition(" ")
    return ProbeResult(
        status=value("status"),
        time=time,
        has_lock=value("lock") == "held",
        clock=(boot, int(uptime or 0)),
        pid=value("pid"),
        zxid=int(value("position"), 0) if value("position") else None,
        agent_id=value("identity"),
        advertised=value("advertised"),
        is_empty="empty" in own,
        data=data or "unknown",
        data_detail=detail,
        data_id=value("data-id"),
        is_corrupt="corrupt" in own,
        is_log_stalled="log-stalled" in own,
        log_writes=value("log-writes"),
        mismatches=int(value("mismatches")) if value("mismatches").isdecimal() else None,
        mismatch_growth=int(value("mismatch-growth")) if value("mismatch-growth").isdecimal() else None,
        log_unchecked_reason=value("log-unchecked"),
        epoch=int(value("epoch")) if value("epoch").isdecimal() else None,
        undo=value("undo"),
        stopped_by=next(map(_describe_stop, words_after("stopped", own)), ""),
        diverged_as=value("diverged"),
        port_holder=value("intruder"),
        connectivity_problem=value("blocker"),
        expired_peers=tuple(words_after("expired-peer", own)),
        has_expired=None if "expiry-unknown" in own else "expired" in own,
        peer_problems={each.partition(" ")[0]: each.partition(" ")[2] for each in words_after("peer", own)},
    )
