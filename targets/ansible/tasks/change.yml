# Gives a service its new files. The variable `install` can have a command for its program.

- name: Install the program
  ansible.builtin.raw: "{{ install[step.service] }}"
  when: install is defined and step.mayInstall and step.service in install

- name: Put the files in place, restart the service, and wait until it works
  mesosc: { do: change }

- name: Note where it is done, and stop here if it does not work
  mesosc: { do: conclude }

- name: Wait before the next node
  ansible.builtin.pause:
    seconds: "{{ pause }}"
  when: pause is defined and not ansible_check_mode
