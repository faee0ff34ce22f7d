"""Faults of agents, frameworks and departed masters, which hit a rollout of any service, and their invariants."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from mesosc_rollout.steps.recovery import UNHEALTHY

from .host import Host
from .moments import START, Moments

if TYPE_CHECKING:
    from .invocation import Invocation
    from .scenario import Simulation
    from .world import World

type Inject = Callable[["Simulation", Host], None]


def _agent_hosts(world: World) -> list[Host]:
    """Those without another service."""
    running = {host: [name for name, each in host.services.items() if each.deployed] for host in world.hosts.values()}
    return [host for host, names in running.items() if names == [world.agents.name]]


def _of_an_agent(action: Callable[[Host], None]) -> Inject:
    def inject(simulation: Simulation, _: Host) -> None:
        for host in _agent_hosts(simulation.world)[-1:]:
            action(host)

    return inject


def _lose_ssh(host: Host) -> None:
    host.has_ssh = False
    host.drop_sessions()


def _hang(host: Host) -> None:
    if process := host.service(host.world.agents.name).process:
        process.is_listening = False
        host.world.agents.update()


def _of_frameworks(ability: str) -> Inject:
    return lambda simulation, _: setattr(simulation.world.agents, ability, False)


def _departed_master_returns(simulation: Simulation, _: Host) -> None:
    """The rollout replaces a dead master, which boots afterward."""
    operator, world = simulation.operator, simulation.world
    dead = [world.hosts[address] for address in operator.project.plan.left.values()]
    for host in dead:
        host.power_off()
    world.clock.sleep(25)
    moments, world.moments = world.moments, Moments()
    simulation.run_with({"mesosc_down": [host.address for host in dead]})
    world.moments = moments
    for host in dead:
        host.power_on()
    operator.compile()


OF_AGENTS: dict[str, Inject] = {
    "an-agent-dies": _of_an_agent(Host.power_off),
    "an-agent-loses-ssh": _of_an_agent(_lose_ssh),
    "an-agent-hangs": _of_an_agent(_hang),
}
OF_FRAMEWORKS: dict[str, Inject] = {
    "kills-are-not-acknowledged": _of_frameworks("acknowledges"),
    "tasks-do-not-return": _of_frameworks("replaces_tasks"),
    "replacements-crash": _of_frameworks("replacements_last"),
}
RETURN = "departed-master-returns"
MESOS_FAULTS = {**OF_AGENTS, **OF_FRAMEWORKS, RETURN: _departed_master_returns}


def kinds_at(moment: str, plain: Simulation) -> list[str]:
    """The faults that can affect a run like this one, at that moment."""
    plan = plain.runs[0].project.plan
    kinds = list(OF_AGENTS) if _agent_hosts(plain.world) else []
    if moment == START and any(step.drains for step in plan.steps):
        kinds += OF_FRAMEWORKS
    # Without a firewall, nothing can keep it from voting.
    if moment == START and plan.left and plan.masters.members and "firewall = nftables" in plain.change.after:
        kinds.append(RETURN)
    return kinds


class MesosWatch:
    """Observes one run."""

    def __init__(self, run: Invocation) -> None:
        self.run, self.world = run, run.world
        agents = self.world.agents
        self.skipped = [each.process for each in agents.members() if not each.host.has_ssh and agents.is_listed(each)]
        self.lockouts, self.unreplaced = len(agents.locked_out), len(agents.unreplaced)
        self.had_leader = self.world.masters.leader is not None
        self.began = self.world.clock.now

    def ended(self) -> None:
        run, world, agents = self.run, self.world, self.world.agents
        if world.has_rival:
            return
        is_accepted = "mesosc_down" in run.flags.variables or not run.project.plan.has_state_file
        if not is_accepted and any(each in self.skipped for each in agents.locked_out[self.lockouts :]):
            world.violate("locked out", "the masters reject a running agent that the run has skipped")
        if "(0 tasks left) hasn't finished" in run.output:
            world.violate("endless drain", "the run waited for an agent without tasks")
        self.check_tasks()
        reverted = {session.step.service for _, session in run.sessions if session.name == "revert"}
        if reverted - {agents.name} and self._has_only_earlier_faults():
            world.violate("blamed", f"{min(reverted)} was rolled back because of an agent that it didn't affect")
        is_quiet = world.last_fault < self.began and self.had_leader and UNHEALTHY not in run.output
        if world.masters.name in reverted and is_quiet and not world.has_other_faults and not world.masters.leader:
            world.violate("early end", "the rollback of the masters has ended before one of them leads")

    def check_tasks(self) -> None:
        """The canary may be that of an earlier run."""
        is_accepted = self.run.flags.variables.get("mesosc_ignore_lost_tasks")
        if len(self.world.agents.unreplaced) > max(1, self.unreplaced) and not is_accepted:
            self.world.violate("lost tasks", "more agents were drained, although the canary's tasks never returned")

    def _has_only_earlier_faults(self) -> bool:
        """A host that loses power is recognized at any time. An agent that hangs during a step may be the step's victim."""
        world = self.world
        harmless = set(OF_AGENTS) if world.last_fault < self.began else {"an-agent-dies"}
        return bool(world.injected) and world.injected <= harmless
