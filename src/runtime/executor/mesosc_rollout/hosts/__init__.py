"""All input and output of a run, except for the files of the checkout.

adapter.py      what SSH, Ansible and the simulation each provide: connections, variables, a clock and an output
connection.py   a command, its label and its reply
host.py         the commands for one host, such as `probe("zookeeper")`
hosts.py        runs a function on several hosts, until one of them fails
failures.py     what has failed so far
events.py       the progress that the operator sees
"""
