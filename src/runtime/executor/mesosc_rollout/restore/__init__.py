"""Restoring an ensemble from a backup.

Suppose that the operator restores a backup of the ZooKeeper ensemble z1, z2 and z3, and z3 can't be reached:

    restore_plan.py      reads restore.json        the archive, the servers and the steps
    old_servers.py       finds the old data        z3 can't be stopped, so the operator has to declare it `down`
    restore_steps.py     chooses the hosts         z1 and z2 take part, and z3 is left to a later rollout
    loop.py              runs the steps            stage, stop, retire, swap, start and finish, each on all hosts before the next
    restore_actions.py   takes a step on a host    z1 swaps its data, and journal.py notes its new phase
    undo.py              if no server starts       puts the previous data back
    restore_summary.py   reports the outcome       "Restored ensemble main to …", and what to do next

The restored data gets a higher ZooKeeper epoch than any old server's, and that epoch identifies the restore. Each host records
its phase, from which a later run resumes. host/rollout/commands.sh has the details:

    staged      the archive is unpacked beside the data     withdrawn   stopped again, for an undo
    stopped     the server is stopped, and can't start      reverted    the previous data is back (`reverting` if interrupted)
    swapped     the restored data is in place               undone      started with the previous data
    started     the server was started
    finished    the server is healthy                       retired     a former server was removed
"""
