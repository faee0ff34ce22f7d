"""What the hosts report.

At the start of a run, each host prints its facts, one per line, and `parse_facts` in facts.py reads them into `Facts`:

    same zookeeper                    `files`: the files of zookeeper are the same as in the compiled project
    record zookeeper prod 1a2b        `owners`: the cluster "prod 1a2b" has deployed it
    report zookeeper status leading   `reports`: report.py reads these three lines into a `Report`
    report zookeeper data present
    report zookeeper end
    end                               the facts are complete

A report is the result of a probe, which checks a service's health and data, and is repeated during the run. A record is the
configuration of a service, and a pending record is what an interrupted change was deploying.

The other modules each read one subject: edited files (drift.py), the lock (lock.py), the voters in a host's files
(placed_files.py), preflight results (findings.py), and the answers of a Mesos master (master_state.py) and of Marathon
(marathon.py).
"""
