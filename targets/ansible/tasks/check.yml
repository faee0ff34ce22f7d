# Stops before anything changes if the steps don't fit the machines. With --check or --diff, it shows what changes.

- name: Let others roll out if this ends here
  mesosc: { do: release }

- name: Stop if the machines are otherwise than expected, or if this change has no safe way
  mesosc: { do: check }
  run_once: true

- name: Compare the new files with those on the machine
  mesosc: { do: compare }
