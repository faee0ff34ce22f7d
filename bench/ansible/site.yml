# Writes the same files as `mesosc compile` does for the benchmark cluster, into one local directory for each host.
- name: Write the configuration files
  hosts: all
  connection: local
  gather_facts: false
  vars_files: [vars.yml]
  vars:
    # Skips interpreter discovery, which could also find a slow wrapper such as a pyenv shim.
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    root: "{{ output }}/{{ inventory_hostname }}"
    services: "{{ query('vars', *(group_names | map('regex_replace', '$', '_service'))) }}"
    common_parents: [etc/default, etc/mesosc/lib, etc/systemd/system/multi-user.target.wants]
  tasks:
    - name: Create directories
      ansible.builtin.file: { path: "{{ root }}/{{ item }}", state: directory, mode: "0755" }
      loop: "{{ common_parents + services | map(attribute='parents') | flatten }}"

    - name: Render configuration files
      ansible.builtin.template: { src: "{{ item.1.src }}", dest: "{{ root }}/{{ item.1.dest }}", mode: "0644" }
      loop: "{{ services | subelements('templates') }}"
      loop_control: { label: "{{ item.1.dest }}" }

    - name: Copy static files
      ansible.builtin.copy: { src: "{{ item.src }}", dest: "{{ root }}/{{ item.dest }}", mode: "0644" }
      loop: "{{ services | map(attribute='files') | flatten }}"

    - name: Write files with a single value
      ansible.builtin.copy: { content: "{{ item.value ~ '\n' }}", dest: "{{ root }}/{{ item.dest }}", mode: "0644" }
      loop: "{{ services | map(attribute='options') | flatten }}"

    - name: Render guard scripts
      ansible.builtin.template:
        src: guard.sh.j2
        dest: "{{ root }}/etc/mesosc/{{ item.name }}-guard.sh"
        mode: "0644"
      loop: "{{ services | selectattr('guard', 'defined') }}"
      loop_control: { label: "{{ item.name }}" }

    - name: Copy the libraries of the guards
      ansible.builtin.copy: { src: "{{ libraries }}/{{ item }}", dest: "{{ root }}/etc/mesosc/lib/", mode: "0644" }
      loop: "{{ services | map(attribute='libraries') | flatten | unique }}"

    - name: Render units
      ansible.builtin.template:
        src: unit.j2
        dest: "{{ root }}/etc/systemd/system/{{ item.name }}.service"
        mode: "0644"
      loop: "{{ services }}"
      loop_control: { label: "{{ item.name }}" }

    - name: Enable units
      ansible.builtin.file:
        src: ../{{ item }}.service
        dest: "{{ root }}/etc/systemd/system/multi-user.target.wants/{{ item }}.service"
        state: link
        follow: false
      loop: "{{ services | map(attribute='name') }}"

    - name: Create other links
      ansible.builtin.file:
        src: "{{ item.src }}"
        dest: "{{ root }}/{{ item.dest }}"
        state: link
        follow: false
        force: true
      loop: "{{ services | map(attribute='links') | flatten }}"
