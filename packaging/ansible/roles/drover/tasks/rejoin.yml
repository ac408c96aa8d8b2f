---
# A node stays online while its daemon restarts, so the status does not show a failed start at once.
- name: Give the new daemon time to catch up, or to fail
  ansible.builtin.wait_for:
    timeout: "{{ drover_pause_seconds }}"

- name: Check that the new daemon has kept running
  ansible.builtin.systemd:
    name: drover
  register: drover_restarted
  failed_when: drover_restarted.status.ActiveState != 'active' or drover_restarted.status.NRestarts != '0'

- name: Check that the cluster is complete again
  ansible.builtin.import_tasks: wait.yml

- name: Wait until every service can fail over again
  ansible.builtin.command: drover cluster wait --ready {{ drover_wait_seconds }}s
  delegate_to: "{{ drover_command_host }}"
  changed_when: false
  when: drover_readiness.rc | default(1) == 0
