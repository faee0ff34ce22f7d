"""The files on the controller: the plan, the records, the scripts and the state file."""
