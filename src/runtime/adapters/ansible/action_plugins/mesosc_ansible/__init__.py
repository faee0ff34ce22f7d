"""Connects the executor to Ansible. Start at adapter.py. Only internals.py uses private parts of Ansible."""
