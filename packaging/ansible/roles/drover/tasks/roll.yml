---
# All hosts step through this file together, and only one acts. So the play needs no `serial`.
- name: Update {{ drover_turn }}
  when: inventory_hostname == drover_turn
  block:
    - name: Check that the cluster can spare this daemon
      ansible.builtin.include_tasks: wait.yml

    # Some clusters are never ready.
    - name: Find out whether every service can fail over
      ansible.builtin.command: drover cluster wait --ready {{ drover_pause_seconds }}s
      delegate_to: "{{ drover_command_host }}"
      register: drover_readiness
      changed_when: false
      failed_when: false

    - name: Install the package, which restarts the daemon
      ansible.builtin.include_tasks: "{{ drover_step }}"
      loop: [package.yml, rejoin.yml]
      loop_control:
        loop_var: drover_step
      when: drover_package_state is changed # noqa: no-handler

    - name: Restart the daemon with its new site file
      ansible.builtin.include_tasks: "{{ drover_step }}"
      loop: [restart.yml, rejoin.yml]
      loop_control:
        loop_var: drover_step
      when: drover_restart is defined and drover_restart is changed
