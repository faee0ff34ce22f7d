"""The commands that run on hosts, and the types of their results."""
