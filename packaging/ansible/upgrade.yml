---
- name: Upgrade a Drover cluster
  hosts: "{{ drover_group | default('drover') }}"
  become: true
  strategy: linear
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Install the package on one node after the other
      ansible.builtin.import_role:
        name: drover
        tasks_from: upgrade
