"""Verifying a Mesos cluster through its leading master.

The health check of an agent or a framework doesn't show whether the masters have accepted it. Only the master state does, which
is the leader's list of agents, frameworks and tasks (facts/master_state.py). Suppose that a rollout restarts the agents a1 and
a2, and then the masters:

    skipped.py        before the first step    refuses if a2 is registered but can't be reached, so it keeps its old settings
    registration.py   after a1 has restarted   waits until the master state has a new registration of a1, before a2 restarts
    goal.py           after the masters        requires a leader that lists a1, a2 and Marathon again
    watch.py          after the masters        polls the master state until that goal is reached

Some steps drain an agent: they end its tasks, and the frameworks start replacements elsewhere. steps/relocation.py then uses:

    jobs.py           groups the agent's tasks into apps: Marathon's `web` has 2 healthy tasks
    evictions.py      records those apps on the masters' hosts, so that a later run can verify them too
    app_health.py     asks Marathon whether `web` is healthy again
    replacements.py   counts the tasks that are still missing

Settings such as `acls` can hide agents, frameworks or tasks from the master state, which then has only their number.
"""
