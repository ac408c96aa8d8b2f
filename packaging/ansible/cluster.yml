---
- name: Create a Drover cluster, or bring it up to date
  hosts: "{{ drover_group | default('drover') }}"
  become: true
  strategy: linear
  any_errors_fatal: true
  gather_subset: [min]
  roles: [drover]
