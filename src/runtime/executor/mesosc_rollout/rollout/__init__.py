"""`mesosc apply` and rollout.yml: steps that deploy the cluster file."""
