# Compares each host with the last rollout, runs preflight, and determines the remaining steps. Only the lock is changed.

- name: Gather facts, and run preflight
  mesosc: { do: gather }

- name: Find hosts that have left the cluster # noqa: run-once[task]
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
  loop: "{{ query('mesosc', 'departed_hosts') }}"
  loop_control: { label: "{{ item.name }}" }
  changed_when: false
  run_once: true

- name: Gather facts from hosts outside this play # noqa: run-once[task]
  mesosc: { do: "{{ item.do }}", node: "{{ item.node }}" }
  loop: "{{ query('mesosc', 'gather_calls') }}"
  loop_control: { label: "{{ item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true

- name: Check that the plan matches the hosts # noqa: run-once[task]
  mesosc: { do: find_steps }
  run_once: true
