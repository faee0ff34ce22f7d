"""The values that the stages of a run pass to each other, and what follows from them.

    request.py    Request    the operator's flags                   --node z1
    survey.py     Survey     who has read the hosts, and when       z1, z2 and z3 are locked, and the checkout is current
    work.py       Work       the steps that remain, or a refusal    "zookeeper: rolling restart of z[1..3], leader last"
    progress.py   Progress   which hosts have taken which step      z1 has restarted
    notes.py      Notes      lines for the summary                  a warning that z1 has no data to back up

The first three are frozen. The other modules are functions of these values: preflight.py refuses if a host isn't ready, review.py
lists the steps for approval, schedule.py orders the hosts, state_sync.py updates the state file, and history.py writes the line
that the hosts keep about this run.
"""
