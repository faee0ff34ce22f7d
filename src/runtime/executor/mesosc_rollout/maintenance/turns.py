"""Takes the steps of `mesosc restart`, `stop` or `start` in turns of one host or one batch. A health check follows each turn.

Each entry of the review, the numbered list that the operator has approved, has one step for each of its services. `Step.number`
is the number of that entry, whereas an index is a position in `run.rollout.steps`. Each turn splits its hosts off into steps of
their own. A restart of z1, z2 and z3, with the leader z2, has a single entry:

    before the first turn    index 0: z1, z2, z3
    first turn               index 0: z1    index 1: z2, z3
    second turn              index 0: z1    index 1: z3    index 2: z2

Tasks are named by strings, and are in actions.py. Each disruptive task passes the gate, a safety check that needs preparation:
`Batch.gate_calls` only probes the health of the group, whereas `Batch.calls` also drains agents and reads the masters' clock.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import repeat

from ..base.wording import listed
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Step
from ..run import master_connections, restart_progress, review, schedule
from ..run.run import Run
from ..run.task import Call
from ..stages.runner import Runner
from ..steps.batch import Batch


def take_all(runner: Runner, check_health: Callable[[Runner, int], None]) -> None:
    """Takes all steps, until one fails or the operator interrupts the run.

    Only a restart records its progress on the hosts. For a stop or a start, the state of the services shows what is left.
    """
    if runner.scope.is_review:
        return
    if runner.run().maintenance["command"] == "restart":
        runner.on_each("note_begun", sorted({host for step in runner.run().rollout.steps for host in step.hosts}))
    index = 0
    check_health(runner, index)
    for number, entry in enumerate(review.entries(runner.run()), 1):
        sizes = _batch_sizes(runner.run(), index, entry)
        # The steps end with an empty one, whose number is 0.
        while runner.run().step(index).number == number:
            if runner.run().has_failed or runner.stops():
                return
            turn = _next_turn(runner.run(), index, sizes)
            _Turn(runner, entry, turn).take(check_health)
            index = turn.stop


def _batch_sizes(run: Run, index: int, entry: review.Entry) -> Iterator[int]:
    """The number of hosts in each turn of an entry: all at once, a canary and then batches of agents, or one at a time."""
    step = run.step(index)
    groups = [run.plan.group(each.group) for each in run.rollout.steps if each.number == step.number]
    # A start, or a stop that takes the group down anyway, has no quorum to preserve.
    if step.wait != "each" and not step.needs_count:
        yield len(entry.hosts)
    elif all(group.is_batched for group in groups):
        yield from map(len, schedule.batches(run, index, entry.hosts))
    yield from repeat(1)


def _next_turn(run: Run, index: int, sizes: Iterator[int]) -> range:
    """Splits the hosts of the next turn off into steps of their own, and returns the indexes of those steps.

    The hosts are chosen one turn at a time, because the leaders change during the maintenance.
    """
    steps = run.rollout.steps
    own = [each for each in steps[index:] if each.number == steps[index].number]
    hosts = list(dict.fromkeys(host for step in own for host in step.hosts))
    # A host that has rebooted in an earlier run goes first, because it must be verified before another host is disrupted.
    rebooted = [host for host in hosts if restart_progress.has_rebooted(run, host)]
    batch = set(rebooted or sorted(hosts, key=partial(rank, run, own))[: next(sizes)])
    now = [replace(each, hosts=tuple(host for host in each.hosts if host in batch)) for each in own]
    later = [replace(each, hosts=tuple(host for host in each.hosts if host not in batch)) for each in own]
    split = [each for each in (*now, *later) if each.hosts]
    # Each task reads its step from this table, by index.
    run.remaining_steps.put(replace(run.rollout, steps=(*steps[:index], *split, *steps[index + len(own) :])))
    return range(index, index + sum(bool(each.hosts) for each in now))


def rank(run: Run, steps: Sequence[Step], host: str) -> tuple[int, int, int, bool]:
    """The sort key of a host. Unhealthy hosts go first, and leaders go last.

    A leader that isn't the last host of its role causes a second election, because a later host takes over from it.
    """
    probe_results = [(step, run.cluster.probe_result(host, step.service)) for step in steps if host in step.host_set]
    health = min({False: 0, None: 1, True: 2}[each.is_serving] for _, each in probe_results)
    # A master that its peers can't reach has no vote to lose, so it goes before the healthy ones.
    if any(host in master_connections.cut_off(run, step.service) for step, _ in probe_results):
        health = min(health, 1)
    led = [step for step, each in probe_results if each.is_leader and len(step.hosts) > 1]
    # A step has only the hosts that are still to do. If those are this host and one other, the role no longer constrains the
    # order after this turn, so such a leader goes before other leaders.
    settled_roles = sum(len(step.hosts) == 2 for step, _ in probe_results) if led else 0
    # The leader of the Mesos masters goes last, because all agents and frameworks have to register again
    # after an election of the masters.
    return health, len(led), -settled_roles, any(step.group == run.plan.masters.name for step in led)


class _Turn:
    def __init__(self, runner: Runner, entry: review.Entry, indexes: range) -> None:
        self.runner, self.entry, self.first = runner, entry, indexes.start
        self.steps = {index: runner.run().step(index) for index in indexes}
        self.hosts = tuple(dict.fromkeys(host for step in self.steps.values() for host in step.hosts))

    def take(self, check_health: Callable[[Runner, int], None]) -> None:
        runner = self.runner
        if self.entry.action in ("run", "reboot"):
            self._maintain_hosts()
        elif self.entry.action == "start":
            # `Batch.calls` would read the masters' clock, so that only later registrations count. But an agent may be
            # running already, and wouldn't register again.
            self._act_on_services("start_service", Batch.gate_calls)
        else:
            self._act_on_services(f"{self.entry.action}_service", Batch.calls)
        _note_probe_results(runner.run(), self.steps)
        for index in [index for index, step in self.steps.items() if step.ends_healthy]:
            check_health(runner, index + 1)
        if runner.run().maintenance["command"] == "restart":
            runner.on_each("note_done", self.hosts, self.first)

    def _maintain_hosts(self) -> None:
        """The turn for --run or --reboot: drains the agents, runs the command, and then restarts the services or reboots."""
        run = self.runner.run()
        request, has_rebooted = run.maintenance, restart_progress.has_rebooted(run, self.hosts[0])
        if not has_rebooted:
            self._drain()
            phases = {
                host: restart_progress.current(run).on_host(run.cluster.facts_of(host)).phase for host in self.hosts
            }
            # The command is due if no earlier run has begun it on the host (""), or if it didn't succeed there ("running").
            due = tuple(host for host, phase in phases.items() if request["run"] and phase in ("", "running"))
            self._act("run_command", "run the command on", due, self._probe_all)
        if not request["reboots"]:
            self._act_on_services("restart_service", Batch.gate_calls)
            return
        text = f"wait up to {run.options.count('reboot_timeout')} s for the reboot of"
        self._act("reboot_host", text, () if has_rebooted else self.hosts, self._probe_all)
        self._act_on_services("await_service", lambda _: [])

    def _drain(self) -> None:
        """Drains the agents after all services of their hosts have passed the gate, so that no task is killed for a
        host that can't stop.
        """

        def prepare() -> None:
            self._probe_all()
            self.runner.on_each("pass_gates", self.hosts, self.first)
            for index in drains:
                self._call(index, Batch.calls)

        drains = {index: step for index, step in self.steps.items() if step.drains}
        hosts = tuple(host for host in self.hosts if any(host in step.hosts for step in drains.values()))
        self._act("retire_agents", "drain the agent on", hosts, prepare)

    def _probe_all(self) -> None:
        for index in self.steps:
            self._call(index, Batch.gate_calls)

    def _call(self, index: int, calls: Callable[[Batch], list[Call]]) -> None:
        """Runs the preparation of a step. The step has only this turn's hosts, so they are both its `hosts` and its `batch`."""
        hosts = self.steps[index].hosts
        batch = Batch(self.runner.run(hosts, hosts), index)
        self.runner.in_order(calls(batch), hosts, hosts, index)

    def _act_on_services(self, task: str, calls: Callable[[Batch], list[Call]]) -> None:
        for index, step in self.steps.items():
            text = step.describe("wait for" if task == "await_service" else step.kind.verb, listed(step.hosts))
            prepare = partial(self._call, index, calls)
            self._act(task, text, step.hosts, prepare, index)

    def _act(
        self, task: str, text: str, hosts: tuple[str, ...], prepare: Callable[[], None], index: int | None = None
    ) -> None:
        """Runs a task on the hosts.

        Without `index`, the task is for whole hosts, and the progress shows their names after `text`.
        """
        runner, step = self.runner, self.first if index is None else index
        if not hosts or runner.run().has_failed:
            return
        action = runner.begin(self.entry, hosts, f"{text} {listed(hosts)}" if index is None else text)
        prepare()
        action.on_each(hosts, partial(runner.perform, task, hosts=hosts, batch=hosts, step=step))


def _note_probe_results(run: Run, steps: Mapping[int, Step]) -> None:
    """Updates the health that later health checks must see again.

    They require everything that was healthy before, which must not include a stopped service or the former ID of an agent.
    """
    health, retired = dict(run.cluster.probe_results), set()
    for index, step in steps.items():
        for host, done in run.done(index).all().items():
            before, now = health[host, step.service], done.probe_result or ProbeResult("unknown")
            retired.update({before.agent_id} - {now.agent_id})
            health[host, step.service] = now
    run.cluster.note_probe_results(health)
    if master_state := run.master_state.get():
        run.master_state.put(
            replace(master_state, agents={key: each for key, each in master_state.agents.items() if key not in retired})
        )
