"""The actions on hosts, and the health checks between them."""
