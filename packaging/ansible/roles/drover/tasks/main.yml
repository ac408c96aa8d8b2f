---
# Included tasks inherit the tags of a block, but not those of the task that includes them.
- name: Bring the cluster up to date, and stop at the first failure
  any_errors_fatal: true
  block:
    - name: Inspect the nodes
      ansible.builtin.import_tasks: inspect.yml
      tags: [always]

    - name: Create the certificates
      ansible.builtin.import_tasks: authority.yml
      tags: [drover_nodes]

    # A daemon may call an agent as soon as it starts.
    - name: Copy the secret files
      ansible.builtin.import_tasks: secrets.yml
      when: drover_secret_files | length > 0
      tags: [drover_secrets]

    - name: Install, start and update the daemons
      tags: [drover_nodes]
      block:
        - name: Install the package where no daemon runs
          ansible.builtin.include_tasks: package.yml
          when: drover_package_state is changed and not drover_is_running and not ansible_check_mode

        - name: Copy the files of each node
          ansible.builtin.include_tasks: node.yml
          when: drover_authority.stat.exists or not ansible_check_mode

        - name: Start the daemons
          ansible.builtin.systemd:
            name: drover
            state: started
            enabled: true
            daemon_reload: "{{ not drover_is_running }}"
          when: drover_service.status.LoadState == 'loaded' or not ansible_check_mode

        - name: Update the running daemons
          ansible.builtin.include_tasks: roll.yml
          loop: "{{ ansible_play_batch }}"
          loop_control:
            loop_var: drover_turn
          when:
            - not ansible_check_mode
            - hostvars[drover_turn].drover_service.status.ActiveState == 'active'
            - hostvars[drover_turn].drover_package_state is changed or hostvars[drover_turn].drover_restart is changed

    # A preview needs a daemon, and the commands of the requested package.
    - name: Configure the cluster
      ansible.builtin.include_tasks: configure.yml
      when:
        - inventory_hostname == drover_command_host
        - not ansible_check_mode or (drover_is_running and drover_package_state is not changed)
      tags: [always]
