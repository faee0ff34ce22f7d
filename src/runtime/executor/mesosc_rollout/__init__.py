"""The executor of `mesosc apply` and of the playbook. It imports neither SSH nor Ansible, so the failure simulation runs it unchanged.

It runs on the operator's computer, the controller. Start reading at session.py, and then at rollout/loop.py. Suppose that
`mesosc apply` changes a setting of the ZooKeeper servers z1, z2 and z3, and z2 is the leader:

    inputs/      reads the compiled plan              one step: restart z1, z2 and z3
    hosts/       sends commands to the hosts          `gather`, which also takes the lock
    facts/       parses what each host reports        the files differ from the plan's, and the service is healthy
    cluster/     combines the hosts' facts            three deployed voters with the same data
    decisions/   determines what is left, and safe    all three still have to restart
    work/        gets the approval, orders the hosts  z1, z3, z2
    steps/       restarts and checks each host        a failed health check triggers a rollback
    stages/      releases the lock, and summarizes    "finished"

An operation is a rollout, a restore or a maintenance. Each has a folder with its loop, its steps and its summary.
"""
