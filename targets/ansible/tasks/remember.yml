# Stores on the machines which cluster they belong to, the configuration of their services, and which machines the cluster has.

- name: Store its services, the machines of the cluster, and that this rollout is over
  mesosc: { do: remember }

- name: The same where --limit left something out
  mesosc: { do: remember, node: "{{ item }}" }
  loop: "{{ groups[own] | difference(ansible_play_hosts_all) }}"
  run_once: true
  delegate_to: "{{ item }}"
