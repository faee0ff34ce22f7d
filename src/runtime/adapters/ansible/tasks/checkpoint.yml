# Checks the health of the cluster after a step, and finds the leader for the next one.

- name: Wait until the services are healthy
  mesosc: { do: check, step: "{{ mesosc_step }}" }

- name: Evaluate the health checks # noqa: run-once[task]
  mesosc: { do: "{{ item.do }}", node: "{{ item.node }}", step: "{{ mesosc_step }}" }
  loop: "{{ query('mesosc', 'checkpoint_calls', mesosc_step) }}"
  loop_control: { label: "{{ item.do }}" }
  delegate_to: "{{ item.node }}"
  run_once: true
