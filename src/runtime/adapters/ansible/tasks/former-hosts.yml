# The executor has changed nothing yet, because it needs connections to hosts that aren't in the inventory.
- name: Add them to the inventory # noqa: run-once[task]
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
  loop: "{{ _mesosc.results[-1].former_hosts }}"
  loop_control: { label: "{{ item.name }}" }
  changed_when: false
  run_once: true

# Ansible doesn't apply --limit to a delegated task, so `--limit 'all,!192.0.2.3'` wouldn't protect that host.
- name: Check that --limit doesn't exclude them # noqa: run-once[task]
  ansible.builtin.fail:
    msg: >-
      --limit excludes {{ item.name }}, which has left the cluster. A run on all nodes has to remove its services.
      Remove the exclusion. If the host is down for good, also add -e mesosc_down={{ item.name }}. Nothing was changed.
  when: item.name not in query('inventory_hostnames', ansible_limit)
  loop: "{{ _mesosc.results[-1].former_hosts if '!' in ansible_limit | default('') else [] }}"
  loop_control: { label: "{{ item.name }}" }
  run_once: true

- name: Start again # noqa: run-once[task]
  ansible.builtin.include_tasks: run.yml
  run_once: true
