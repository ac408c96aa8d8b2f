---
- name: Read the checksum of the package
  ansible.builtin.stat:
    path: "{{ drover_package }}"
    follow: true
    checksum_algorithm: sha256
  delegate_to: localhost
  become: false
  register: drover_package_file

- name: Check the package
  ansible.builtin.assert:
    that:
      - drover_package_file.stat.checksum is defined
      - (ansible_facts.os_family, drover_package | splitext | last) in [('Debian', '.deb'), ('RedHat', '.rpm')]
    fail_msg: >-
      drover_package: found `{{ drover_package }}` for {{ ansible_facts.os_family }}, expected a file on the control node:
      a .deb for Debian, or an .rpm for RHEL
    quiet: true

- name: Compare the installed package
  ansible.builtin.copy:
    content: "{{ drover_package_file.stat.checksum }}\n"
    dest: "{{ drover_checksum_file }}"
    mode: "0644"
  check_mode: true
  register: drover_package_state

- name: Read the state of the service
  ansible.builtin.systemd:
    name: drover
  register: drover_service
