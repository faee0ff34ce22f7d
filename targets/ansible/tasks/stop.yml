# Stops a service that the cluster file no longer has on a machine, and removes its files.

- name: Stop it, and remove its files
  mesosc: { do: stop }

- name: Note where it is done
  mesosc: { do: conclude }
