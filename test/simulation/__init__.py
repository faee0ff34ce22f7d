"""Runs the playbook's Python against simulated hosts. docs/development.md describes what that covers."""
