# Gives new services the state of the only old one, which stops. It goes through a file on this machine.

- name: Stop the old one, and read its state
  mesosc: { do: hand_over, node: "{{ step.from }}" }
  no_log: true
  run_once: true
  delegate_to: "{{ step.from }}"

- name: Stop the new ones, and put the state in place
  mesosc: { do: take_over }

- name: Remove the state from this machine
  mesosc: { do: forget_state }
  run_once: true
