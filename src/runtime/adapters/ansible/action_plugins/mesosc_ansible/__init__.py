"""Connects the executor to Ansible. All uses of its private methods are here."""
