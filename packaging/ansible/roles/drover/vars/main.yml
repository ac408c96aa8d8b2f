---
drover_node_name: "{{ drover_name | default(inventory_hostname) }}"
drover_node_directory: "{{ drover_directory }}/{{ drover_node_name }}"
drover_is_worker: "{{ drover_role | default('member') == 'agent' }}"
drover_is_running: "{{ drover_service.status.ActiveState == 'active' }}"

# Commands run on the first voter of the play, because worker nodes have no operator's certificate.
drover_command_host: >-
  {%- for host in ansible_play_batch + groups[drover_group] if hostvars[host].drover_role | default('') != 'agent' -%}
  {{ host if loop.first else '' }}
  {%- endfor -%}

drover_node_options: >-
  {%- for node in groups[drover_group] | map('extract', hostvars) %}
  --{{ node.drover_role | default('member') | replace('agent', 'worker') | quote }}
  {{ node.drover_name | default(node.inventory_hostname) | quote }}={{
  [node.drover_addresses | default(node.ansible_host) | default(node.inventory_hostname)] | flatten | join(',') | quote }}
  {% endfor %}

drover_created_site: "{{ lookup('ansible.builtin.file', drover_node_directory ~ '/site.yaml', rstrip=false) }}"
drover_site: >-
  {{ drover_created_site | from_yaml | combine(drover_site_settings, recursive=true) | to_nice_yaml(indent=2, sort_keys=false)
  if drover_site_settings else drover_created_site }}

# Before 2.19, Ansible would turn a cluster file in the form of JSON into data. Later releases deprecate the option.
drover_template_options: "{{ {'convert_data': false} if ansible_version.full is version('2.19', '<') else {} }}"

# Two builds can have the same version, so the checksum identifies a package. Its removal deletes this directory.
drover_checksum_file: /var/cache/drover/package.sha256
drover_restart_marker: /run/drover.restart-needed
