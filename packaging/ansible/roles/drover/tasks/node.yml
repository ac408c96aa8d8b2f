---
- name: Create the node's directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: "0700"
  loop: "{{ ['/etc/drover'] + ([] if drover_is_worker else ['/etc/drover/operator']) }}"

# A running daemon loads new certificates by itself, and keeps its list of nodes up to date.
- name: Copy the certificates and keys
  ansible.builtin.copy:
    src: "{{ drover_node_directory }}/{{ item }}"
    dest: /etc/drover/{{ item }}
    mode: "0600"
    force: "{{ item | basename != 'site.nodes.json' }}"
  diff: false
  loop:
    - authority.pem
    - node.key
    - node.pem
    - site.nodes.json
    - operator/authority.pem
    - operator/operator.key
    - operator/operator.pem
    - operator/site.yaml
    - operator/site.nodes.json
  when:
    - not (drover_is_worker and item | dirname)
    - item | basename != 'site.nodes.json' or (drover_node_directory ~ '/' ~ item) | expanduser is file

- name: Make the service run a worker node
  ansible.builtin.copy:
    src: worker.conf
    dest: /etc/systemd/system/drover.service.d/
    mode: "0644"
  when: drover_is_worker

- name: Write the site file, or compare it if the daemon runs
  ansible.builtin.copy:
    content: "{{ drover_site }}"
    dest: /etc/drover/site.yaml
    mode: "0600"
    backup: true
  check_mode: "{{ ansible_check_mode or drover_is_running }}"
  register: drover_site_state

- name: Find out whether the daemon needs a restart
  ansible.builtin.stat:
    path: "{{ drover_restart_marker }}"
  register: drover_restart
  changed_when: drover_is_running and (drover_site_state is changed or drover_restart.stat.exists)
