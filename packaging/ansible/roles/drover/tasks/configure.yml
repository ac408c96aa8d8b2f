---
- name: Wait for a leader
  ansible.builtin.command: drover status --output-as=json
  register: drover_status
  check_mode: false
  changed_when: false
  retries: "{{ drover_wait_seconds | int // 3 + 1 }}"
  delay: 3
  until: drover_status.rc == 0 and (drover_status.stdout | from_json).coordinator is defined

# The first resources must not start without the policy. A later policy may name the resources that come with it.
- name: Apply the configuration and the policy
  ansible.builtin.include_tasks: "{{ drover_step }}.yml"
  loop: "{{ ['configuration', 'policy'] if (drover_status.stdout | from_json).status.resources else ['policy', 'configuration'] }}"
  loop_control:
    loop_var: drover_step
  when: lookup('ansible.builtin.vars', 'drover_' ~ drover_step) is truthy
