# Ends every run, also one that has failed.

- name: Release the lock
  ansible.legacy.mesosc: { do: release }

- name: Release the lock on hosts outside this play # noqa: run-once[task]
  ansible.legacy.mesosc: { do: "{{ item.do }}", node: "{{ item.node }}" }
  loop: "{{ query('mesosc', 'release_calls') }}"
  loop_control: { label: "{{ item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true

- name: Summary # noqa: run-once[task]
  ansible.legacy.mesosc: { do: report }
  run_once: true
