---
# defaults/main.yml has the default values.
argument_specs:
  main:
    short_description: Create a Drover cluster, or bring it up to date
    description: Paths are absolute, and on the control node. See docs/automation.md.
    options:
      drover_cluster:
        description: The name of the cluster.
        type: str
        required: true
      drover_directory:
        description: The directory of C(drover cluster init), which the first run creates. It has the authority's key.
        type: path
        required: true
      drover_package: &package
        description: The .deb or .rpm to install. It is installed if its checksum differs from that of the last one.
        type: path
        required: true
      drover_name:
        description: The name of this host's node. By default its name in the inventory.
        type: str
      drover_role: &role
        description: The role of this host's node; C(agent) is a worker node. By default C(member).
        type: str
        choices: [member, witness, agent]
      drover_addresses:
        description: An address of this host for each link. By default C(ansible_host).
        type: list
        elements: str
      drover_init_options:
        description: More options for C(drover cluster init). Only the first run uses them.
        type: list
        elements: str
      drover_site_settings:
        description: Keys of the site file, such as C(watchdog). Edits on a node are overwritten.
        type: dict
      drover_operators:
        description: The role of each operator to create, by name.
        type: dict
      drover_secret_files:
        description: The file on the control node for each name in /etc/drover/secrets. Ansible Vault may encrypt it.
        type: dict
      drover_configuration:
        description: A template of the cluster file. If empty, the configuration is not managed.
        type: str
      drover_configuration_options:
        description: Options for C(drover config apply). By default C(--safe).
        type: list
        elements: str
      drover_policy:
        description: The directory of a policy, or C(built-in). If empty, the policy is not managed.
        type: str
      drover_policy_options:
        description: Options for C(drover policy apply).
        type: list
        elements: str
      drover_wait_seconds: &wait
        description: The limit of each wait for the cluster. By default 300.
        type: int
      drover_pause_seconds: &pause
        description: The pause after the restart of a daemon, before it is checked. By default 20.
        type: int
      drover_group: &group
        description: The inventory group of the cluster; set it with C(-e). By default C(drover).
        type: str
      drover_program:
        description: The program on the control node. By default C(drover).
        type: str
      drover_update_cache: &update_cache
        description: Whether to update apt's lists before an installation. By default C(true).
        type: bool

  upgrade:
    short_description: Replace the package on one node after the other
    options:
      drover_package: *package
      drover_role: *role
      drover_wait_seconds: *wait
      drover_pause_seconds: *pause
      drover_group: *group
      drover_update_cache: *update_cache
