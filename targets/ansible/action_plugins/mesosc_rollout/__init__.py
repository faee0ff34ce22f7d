"""What the playbook does on the computer where Ansible runs. Nothing here imports Ansible."""
