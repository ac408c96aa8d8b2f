---
- name: Check the names of the secret files
  ansible.builtin.assert:
    that: drover_secret_files | reject('match', '[A-Za-z0-9_][A-Za-z0-9_.-]*$') | list == []
    fail_msg: >-
      drover_secret_files: found {{ drover_secret_files | list }}, expected names without a directory, such as `ipmi`
    quiet: true

- name: Create the directories of the secret files
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: "0700"
  loop: [/etc/drover, /etc/drover/secrets]

# The result of a copy has the file's checksum, from which a weak password can be recovered.
- name: Copy the secret files without any output
  block:
    # An invalid file would let every call of its agent fail.
    - name: Copy the secret files
      ansible.builtin.copy:
        src: "{{ item.value }}"
        dest: /etc/drover/secrets/{{ item.key }}
        owner: root
        group: root
        mode: "0600"
        validate: awk 'END { exit !(NR == 1 && /^[^\r]+\r?$/ && length($0) < 16384) }' %s
      loop: "{{ drover_secret_files | dict2items }}"
      diff: false
      no_log: true
      register: drover_copied_secrets
  rescue:
    - name: Name the secret files that were not copied
      ansible.builtin.fail:
        msg: >-
          drover_secret_files: cannot copy
          {{ drover_copied_secrets.results | select('failed') | map(attribute='item.value') | join(', ') }}:
          expected a readable file on the control node with one line of less than 16 KB;
          hint: give the password of Ansible Vault if the file is encrypted
