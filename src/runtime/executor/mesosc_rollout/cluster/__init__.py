"""One picture of the cluster: its members, and the order of their data."""
