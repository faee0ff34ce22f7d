"""What the hosts report."""
