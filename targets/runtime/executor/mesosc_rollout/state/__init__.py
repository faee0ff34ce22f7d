"""The deployed state: the records on the hosts, and the state file."""
