# The same as change.yml for agents, which the leading master has to list again.

- name: Install the program
  ansible.builtin.raw: "{{ install[step.service] }}"
  when: install is defined and step.mayInstall and step.service in install

- name: Ask the leading master for the time
  mesosc: { do: clock, node: "{{ step.registrar }}" }
  run_once: true
  delegate_to: "{{ step.registrar or inventory_hostname }}"

- name: Put the files in place, restart the service, and wait until it works
  mesosc: { do: change }

- name: Note where it is done, and stop here if it does not work
  mesosc: { do: conclude }

- name: Ask the agents who they are
  mesosc: { do: identify }

- name: Wait until the leading master lists them
  mesosc: { do: await_registered, node: "{{ step.registrar }}" }
  run_once: true
  delegate_to: "{{ step.registrar or inventory_hostname }}"

- name: Wait before the next node
  ansible.builtin.pause:
    seconds: "{{ pause }}"
  when: pause is defined and not ansible_check_mode
