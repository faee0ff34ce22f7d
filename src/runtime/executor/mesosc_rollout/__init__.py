"""The executor of `mesosc apply` and of the playbook. It imports neither SSH nor Ansible, so the failure simulation runs it unchanged.

It runs on the operator's computer, the controller. Suppose that `mesosc apply` changes a setting of the ZooKeeper servers z1, z2
and z3, and z2 is the leader. `roll_out` in loop.py, the place to start reading, passes through these folders:

    inputs/      reads the compiled plan              one step: restart z1, z2 and z3
    facts/       parses what each host reports        the files differ from the plan's, and the service is healthy
    cluster/     combines the hosts' facts            three deployed voters with the same data
    decisions/   determines what is left, and safe    all three still have to restart
    run/         gets the approval, orders the hosts  z1, z3, z2
    steps/       restarts and checks each host        a failed health check triggers a rollback
    stages/      releases the lock, and summarizes    "finished"

A task is one function in tasks.py, run for one host. driver.py runs the tasks over the connections of an adapter, and playbook/
translates Ansible's flags. An operation is a rollout, a restore or a maintenance, and each has a folder for its own steps and summary.
"""
