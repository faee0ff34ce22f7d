# Ends every run, including a failed one.

- name: Release the lock
  mesosc: { do: release }

- name: Release the lock on hosts outside this play # noqa: run-once[task]
  mesosc: { do: "{{ item.do }}", node: "{{ item.node }}" }
  loop: "{{ query('mesosc', 'release_calls') }}"
  loop_control: { label: "{{ item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true

- name: Summary # noqa: run-once[task]
  mesosc: { do: report }
  run_once: true
