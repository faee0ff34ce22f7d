"""The files on the controller: the plan, the records, the scripts and the state file.

Suppose that a cluster file sets `maxClientCnxns = 200` for the ZooKeeper servers z1, z2 and z3, and is compiled to `out/`.
`CompiledOutput` in compiled_output.py loads most of these files:

    plan.py         out/plan.json                   one step: restart z1, z2 and z3, while two others are healthy
    records.py      out/z1/.services/records        z1's new configuration, with the value 200
                    out/z1/.services/former         the configuration that the plan starts from, without it
    quorum.py       (from a plan or a record)       which servers are a quorum: any two
    scripts.py      out/z1/.services/zookeeper.sh   the script that probes and changes the service on z1
    state_file.py   out.deployed                    the deployed configuration of all three, which the run updates
    checkout.py     out/.mesosc.sources             the source files, to detect an edit since the compile
"""
