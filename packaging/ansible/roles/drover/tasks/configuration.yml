---
# Ansible would log the text with its passwords. The output of Drover masks them.
- name: Apply the configuration
  ansible.builtin.command:
    cmd: >-
      drover config apply --output-as=json {{ drover_configuration_options | map('quote') | join(' ') }}
      {{ '--dry-run' if ansible_check_mode else '--wait=' ~ drover_wait_seconds ~ 's' }} -
    stdin: "{{ lookup('ansible.builtin.template', drover_configuration, **drover_template_options) }}"
    stdin_add_newline: false
  no_log: true
  check_mode: false
  register: drover_applied
  changed_when: drover_applied.rc == 0 and (drover_applied.stdout | from_json).changed
  failed_when: false

- name: Show the differences and their effect
  ansible.builtin.debug:
    msg: "{{ drover_applied.stderr_lines + (drover_applied.stdout_lines if drover_applied.rc != 0 else []) }}"
  when: drover_applied.rc != 0 or drover_applied is changed # noqa: no-handler
  failed_when: drover_applied.rc != 0
