"""`mesosc apply` and rollout.yml: steps that deploy the cluster file.

Suppose that the cluster file changes a setting of the ZooKeeper servers z1, z2 and z3:

    rollout_steps.py     determines the steps, or refuses      "zookeeper: rolling restart of z[1..3], leader last"
    loop.py              takes them, or rolls one back         z1, z3 and z2 restart
    host_records.py      runs as each host's lock is released  the host stores the addresses of z1, z2 and z3
    rollout_summary.py   reports the outcome                   "Restarted zookeeper on z1, z3 and z2."
"""
