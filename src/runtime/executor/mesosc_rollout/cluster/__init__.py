"""The cluster model: its members, and the order of their data."""
