"""The actions of a rollout, their order, and the health checks between them."""
