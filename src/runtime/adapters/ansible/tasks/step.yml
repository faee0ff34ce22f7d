# One batch of hosts takes a step, if the gate permits it.

- name: Check the other hosts # noqa: run-once[task]
  mesosc: { do: "{{ item.do }}", node: "{{ item.node }}", step: "{{ mesosc_step }}" }
  loop: "{{ query('mesosc', 'step_calls', mesosc_step) }}"
  # From ansible-core 2.19, all batches show the task name of the first one, so the announcement is a label.
  loop_control: { label: "{{ lookup('mesosc', 'step_title', mesosc_step) if item.do == 'announce' else item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true

- name: Pass the gate, and take the step
  mesosc: { do: act, step: "{{ mesosc_step }}" }
