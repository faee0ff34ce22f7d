# The executor has changed nothing yet, because it needs connections to hosts that aren't in the inventory.
- name: Add them to the inventory # noqa: run-once[task]
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
  loop: "{{ _mesosc.results[-1].former_hosts }}"
  loop_control: { label: "{{ item.name }}" }
  changed_when: false
  run_once: true

- name: Start again # noqa: run-once[task]
  ansible.builtin.include_tasks: run.yml
  run_once: true
