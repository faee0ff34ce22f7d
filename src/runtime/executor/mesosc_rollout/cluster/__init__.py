"""The cluster model: its members, and the order of their data.

Suppose that the cluster `prod` has the ZooKeeper servers z1, z2 and z3. The first two are healthy, and z3 was reinstalled.

    ownership.py       which services are this cluster's     zookeeper on z1 and z2, whose owner is "prod 1a2b"
    cluster.py         the state of each member              z1 and z2 are "deployed", z3 is "wiped"
    membership.py      who votes at this moment              all three, with a quorum of 2
    data_order.py      whose data is current                 z1 and z2
    lost_majority.py   whether only a restore can help       no, because a majority has its data
    staleness.py       whether the cluster file is outdated  only if it lacks the latest deployment in the hosts' history
"""
