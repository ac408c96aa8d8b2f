---
- name: Remember the restart, in case this run is interrupted
  ansible.builtin.file:
    path: "{{ drover_restart_marker }}"
    state: touch
    mode: "0600"

# A daemon that cannot read its site file does not return, and its node would be fenced.
- name: Check the site file before a backup is made
  ansible.builtin.copy:
    content: "{{ drover_site }}"
    dest: /run/drover-checked-site.yaml
    mode: "0600"
    validate: drover daemon --check --site %s

- name: Write the site file if it is valid
  ansible.builtin.copy:
    content: "{{ drover_site }}"
    dest: /etc/drover/site.yaml
    mode: "0600"
    backup: true
    validate: drover daemon --check --site %s

- name: Restart the daemon, which leaves its services running
  ansible.builtin.systemd:
    name: drover
    state: restarted

- name: Record that the restart is done
  ansible.builtin.file:
    path: "{{ drover_restart_marker }}"
    state: absent
