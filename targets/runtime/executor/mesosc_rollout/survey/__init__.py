"""Everything before the first step: reading the hosts, and determining the remaining work."""
