---
- name: Upgrade the nodes, and stop at the first failure
  any_errors_fatal: true
  block:
    - name: Inspect the nodes
      ansible.builtin.import_tasks: inspect.yml

    - name: Upgrade each node that has another package
      ansible.builtin.include_tasks: roll.yml
      loop: "{{ ansible_play_batch }}"
      loop_control:
        loop_var: drover_turn
      when: hostvars[drover_turn].drover_package_state is changed and not ansible_check_mode
