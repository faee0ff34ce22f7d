# Stops a service until it gets its new files.

- name: Stop it until it gets its new files
  mesosc: { do: pause }
