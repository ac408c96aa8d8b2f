---
# meta/argument_specs.yml describes these variables. drover_cluster, drover_directory and drover_package are required.
# drover_name, drover_role and drover_addresses belong to each host in the inventory.
drover_group: drover
drover_program: drover
drover_update_cache: true
drover_init_options: []
drover_site_settings: {}
drover_operators: {}
drover_secret_files: {}
drover_configuration: ""
drover_configuration_options: [--safe]
drover_policy: ""
drover_policy_options: []
drover_wait_seconds: 300
drover_pause_seconds: 20
