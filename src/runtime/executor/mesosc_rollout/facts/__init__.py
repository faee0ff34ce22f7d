"""What the hosts report.

At the start of a run, each host prints its facts, one per line, and `parse_facts` in facts.py reads them into `Facts`:

    same zookeeper                    `files`: the files of zookeeper are the same as in the compiled output
    record zookeeper prod 1a2b        `owners`: the cluster "prod 1a2b" has deployed it
    report zookeeper status leading   `probe_results`: these three lines become a `ProbeResult`
    report zookeeper data present
    report zookeeper end
    end                               the facts are complete

Probes of a service's health and data are repeated during the run (probe_result.py). A record is the configuration of a service.

The other modules each read one subject: edited files (drift.py), the lock (lock.py), the voters in a host's files
(placed_files.py), preflight results (findings.py), and the answers of a Mesos master (master_state.py) and of Marathon
(marathon.py).
"""
