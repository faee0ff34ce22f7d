"""Verifying a Mesos cluster through its leading master."""
