---
- name: Wait for a leader
  ansible.builtin.command: drover status --output-as=json
  register: drover_status
  check_mode: false
  changed_when: false
  retries: "{{ drover_wait_seconds | int // 3 + 1 }}"
  delay: 3
  until: drover_status.rc == 0 and (drover_status.stdout | from_json).coordinator is defined
