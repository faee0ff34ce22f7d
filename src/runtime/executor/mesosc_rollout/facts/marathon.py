"""Marathon's view of its apps and pods. The masters know neither their intended size, nor the results of Marathon's own checks."""

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from .master_state import Health, Json, MesosTask, objects

APPS_PAGE = "/v2/apps?embed=apps.tasks"
PODS_PAGE = "/v2/pods/::status"


@dataclass(frozen=True)
class Apps:
    wanted: Mapping[str, int]
    """The intended number of tasks, by their name in Mesos."""
    tasks: tuple[MesosTask, ...]
    """The running tasks."""


@dataclass(frozen=True)
class NoApps:
    reason: str
    may_recover: bool = False
    """Whether this instance is running, and only lacks a leader."""


def parse_apps(apps_page: Sequence[str], pods_page: Sequence[str]) -> Apps | NoApps:
    """The arguments are the lines of HTTP responses. Marathon before 1.4 has no pods."""
    for status in (_status(apps_page), _status(pods_page).replace("404", "200")):
        if status in ("401", "403"):
            return NoApps("it rejects the credentials of the cluster file")
        if status != "200":
            return NoApps(f"it answers with HTTP status {status}" if status else "it doesn't answer", bool(status))
    try:
        pods = _body(pods_page) if _status(pods_page) == "200" else []
        return _apps({"apps": _body(apps_page)["apps"], "pods": pods})  # type: ignore[index]
    except ValueError, TypeError, KeyError:
        return NoApps("its answer is incomplete")


def _status(lines: Sequence[str]) -> str:
    return lines[0].split()[1] if lines and lines[0].startswith("HTTP/1.") and " " in lines[0].strip() else ""


def _body(lines: Sequence[str]) -> object:
    """The JSON has no line breaks, so the lines of a chunked body alternate between sizes and data."""
    end = lines.index("")
    is_chunked = "transfer-encoding: chunked" in map(str.lower, lines[:end])
    parts = lines[end + 2 :: 2] if is_chunked else lines[end + 1 :]
    return json.JSONDecoder().raw_decode("".join(parts))[0]


def _apps(pages: Json) -> Apps:
    wanted: Counter[str] = Counter()
    tasks = []
    for app in objects(pages, "apps"):
        # The tasks of /shop/web are named web.shop.
        name = ".".join(reversed(str(app["id"]).strip("/").split("/")))
        wanted[name] += int(str(app["instances"]))
        for task in filter(_is_running, objects(app, "tasks")):
            health = _task_health(task, len(objects(app, "healthChecks")))
            tasks.append(MesosTask(str(task["id"]), name=name, agent=str(task.get("slaveId", "")), health=health))
    for pod in objects(pages, "pods"):
        for container in objects(_field(pod, "spec"), "containers"):
            wanted[str(container["name"])] += int(str(_field(_field(pod, "spec"), "scaling").get("instances", 1)))
        for instance in objects(pod, "instances"):
            running = [each for each in objects(instance, "containers") if each.get("status") == "TASK_RUNNING"]
            tasks += [_pod_task(each, str(instance.get("agentId", ""))) for each in running]
    return Apps(dict(wanted), tuple(tasks))


def _field(fields: Json, name: str) -> Json:
    value = fields.get(name)
    return value if isinstance(value, dict) else {}


def _is_running(task: Json) -> bool:
    """Older versions report only the start time."""
    return bool(task.get("startedAt")) and task.get("state", "TASK_RUNNING") == "TASK_RUNNING"


def _task_health(task: Json, checks: int) -> Health:
    """A replacement keeps the instance ID of the killed task, and with it that task's results, so earlier results don't count."""

    def is_current(result: Json) -> bool:
        return str(result.get("lastSuccess" if result.get("alive") else "lastFailure") or "") >= str(task["startedAt"])

    results = [bool(each.get("alive")) for each in objects(task, "healthCheckResults") if is_current(each)]
    if not all(results):
        return "unhealthy"
    return "healthy" if len(results) >= checks else "undecided"


def _pod_task(container: Json, agent: str) -> MesosTask:
    health: Health = "healthy"
    for each in objects(container, "conditions"):
        if each.get("name") == "healthy" and each.get("value") != "true":
            health = "undecided" if "unreported" in str(each.get("reason")) else "unhealthy"
    return MesosTask(str(container["containerId"]), name=str(container["name"]), agent=agent, health=health)
