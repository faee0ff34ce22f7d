"""The part of the playbook that needs no Ansible. request.py turns its flags into a run, and report.py words the run's events.

Unlike `mesosc apply`, the playbook has nobody to ask between the review and the steps. It therefore does both in one run, under
the lock, and takes its consents from variables. With --check, the run ends after the review.
"""
