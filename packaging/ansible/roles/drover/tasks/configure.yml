---
- name: Check that the daemons have formed a cluster
  ansible.builtin.import_tasks: leader.yml
  tags: [drover_nodes]

# The first resources must not start without the policy. A later policy may name the resources that come with it.
- name: Apply the policy of a new cluster
  when: drover_policy is truthy
  tags: [drover_policy]
  block:
    - name: Read the status
      ansible.builtin.include_tasks: leader.yml

    - name: Find out whether the cluster has resources
      ansible.builtin.set_fact:
        drover_had_resources: "{{ (drover_status.stdout | from_json).status.resources is truthy }}"

    - name: Apply the policy before the first resources
      ansible.builtin.include_tasks: policy.yml
      when: not drover_had_resources

- name: Apply the configuration
  when: drover_configuration is truthy
  tags: [drover_configuration]
  block:
    - name: Wait for a leader, and send it the configuration
      ansible.builtin.include_tasks: "{{ drover_step }}"
      loop: [leader.yml, configuration.yml]
      loop_control:
        loop_var: drover_step

- name: Apply the policy of a cluster that had resources
  when: drover_policy is truthy and drover_had_resources
  tags: [drover_policy]
  block:
    - name: Apply the policy after the configuration
      ansible.builtin.include_tasks: policy.yml
