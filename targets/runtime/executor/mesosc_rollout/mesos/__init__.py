"""Verifying a Mesos cluster through its leading master, and draining agents."""
