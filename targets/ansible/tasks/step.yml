# One batch of hosts takes a step, if the gate permits it.

- name: Check the other hosts # noqa: run-once[task]
  mesosc: { do: "{{ item.do }}", node: "{{ item.node }}", step: "{{ mesosc_step }}" }
  loop: "{{ query('mesosc', 'step_calls', mesosc_step) }}"
  loop_control: { label: "{{ item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true

- name: "{{ lookup('mesosc', 'step_title', mesosc_step) }}"
  mesosc: { do: act, step: "{{ mesosc_step }}" }
