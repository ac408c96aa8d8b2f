---
- name: Look for the cluster's authority
  ansible.builtin.stat:
    path: "{{ drover_directory }}/authority.pem"
    follow: true
  delegate_to: localhost
  become: false
  register: drover_authority

- name: Look for the authority that the node trusts
  ansible.builtin.stat:
    path: /etc/drover/authority.pem
    follow: true
  register: drover_trusted

- name: Refuse to replace the authority of a node
  ansible.builtin.assert:
    that: not drover_trusted.stat.exists or drover_trusted.stat.checksum == drover_authority.stat.checksum | default('')
    fail_msg: >-
      {{ inventory_hostname }} belongs to a cluster whose authority is not in `{{ drover_directory }}`;
      hint: set drover_directory to the directory from which that cluster was created
    quiet: true

# If their directory exists, these commands only compare, so they also run in check mode.
- name: Run the commands that need the authority's key on the control node
  when: inventory_hostname == ansible_play_batch[0]
  delegate_to: localhost
  become: false
  block:
    - name: Create the cluster's directory
      ansible.builtin.command: >-
        {{ drover_program | quote }} cluster init --if-missing --cluster {{ drover_cluster | quote }}
        --output-dir {{ drover_directory | quote }} {{ drover_node_options }} {{ drover_init_options | map('quote') | join(' ') }}
      check_mode: "{{ ansible_check_mode and not drover_authority.stat.exists }}"
      changed_when: not drover_authority.stat.exists

    - name: Look for the operators
      ansible.builtin.stat:
        path: "{{ drover_directory }}/operator-{{ item.key }}"
      loop: "{{ drover_operators | dict2items }}"
      register: drover_found_operators
      changed_when: ansible_check_mode and not drover_found_operators.stat.exists

    - name: Create the operators
      ansible.builtin.command: >-
        {{ drover_program | quote }} cluster operator add --if-missing --role {{ item.item.value | quote }}
        {{ item.item.key | quote }} --directory {{ drover_directory | quote }}
      loop: "{{ drover_found_operators.results }}"
      loop_control:
        label: "{{ item.item.key }}"
      when: item.stat.exists or not ansible_check_mode
      check_mode: false
      changed_when: not item.stat.exists
