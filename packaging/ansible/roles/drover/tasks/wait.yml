---
- name: Wait until all nodes are online and all votes are present
  ansible.builtin.command: drover status --output-as=json
  delegate_to: "{{ drover_command_host }}"
  register: drover_status
  changed_when: false
  retries: "{{ drover_wait_seconds | int // 3 + 1 }}"
  delay: 3
  until:
    - drover_status.rc == 0
    - drover_report.coordinator is defined
    - drover_report.votes.present == drover_report.votes.expected
    - drover_report.votes.withoutVote is not defined
    - drover_report.daemons | selectattr('state', 'eq', 'not reached') | list == []
    - drover_report.status.nodes | selectattr('name', 'in', drover_daemons) | rejectattr('online') | list == []
  vars:
    drover_report: "{{ drover_status.stdout | from_json }}"
    drover_daemons: "{{ drover_report.daemons | map(attribute='node') | list }}"

- name: Wait until the cluster is idle
  ansible.builtin.command: drover cluster wait {{ drover_wait_seconds }}s
  delegate_to: "{{ drover_command_host }}"
  changed_when: false
