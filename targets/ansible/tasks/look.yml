# Compares the files and services of the machines with the last rollout. Changes nothing, but tells others who is at it.

- name: Compare with the last rollout
  mesosc:
    do: look
    inventory: "{{ mesosc_inventory | default('-') }}"
  # A connection from before can wait for a dead machine for a quarter of an hour.
  timeout: 60

- name: Compare those that --limit leaves out, because the order depends on them
  mesosc:
    do: look
    node: "{{ item }}"
    inventory: "{{ hostvars[item].mesosc_inventory | default('-') }}"
  loop: "{{ groups[own] | difference(ansible_play_hosts_all) if inventory_hostname in groups[own] else [] }}"
  run_once: true
  delegate_to: "{{ item }}"

- name: Find out what is left to do
  mesosc: { do: survey }
  run_once: true
  register: mesosc_survey

- name: Find machines that left the cluster
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: "{{ own }}_left"
  loop: "{{ mesosc_survey.left }}"
  changed_when: false
  run_once: true
