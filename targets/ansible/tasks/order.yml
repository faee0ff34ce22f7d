# Asks a service how it is, and puts the nodes that take the step in order: broken ones first, the leader last.

- name: Ask how it is
  mesosc: { do: ask }

- name: Ask those that --limit leaves out
  mesosc: { do: ask, node: "{{ item }}" }
  loop: "{{ step.asked | difference(ansible_play_hosts_all) }}"
  run_once: true
  delegate_to: "{{ item }}"

- name: Put the nodes in order, and stop if none of them can take the step
  mesosc: { do: order }
  run_once: true
