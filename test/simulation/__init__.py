"""Runs the playbook's Python against simulated hosts. README.md describes what that covers."""
