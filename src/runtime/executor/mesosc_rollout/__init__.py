"""The executor of rollout.yml. It doesn't import Ansible, so the failure simulation runs it unchanged."""
