- primitive: ${validator}
  agent: ${agent}
  %if directory
  parameters: {project_directory: ${directory}}
  %end
  options:
    %unless ip
      %if favoured
    priority: 10
      %end
    # A failure counts for an hour. After the third on a node, the service moves.
    failure-timeout: 1h
    %end
    # On another node, it signs only after a block that was made this long after its end.
    x-drover-handover-margin: 5s
    # The follower's blocks count only while it has the database in this directory open.
    x-drover-data-directory: ${data-directory}
    %if remote-signer
    # A remote signer holds the key, and keeps one record of signatures for all machines.
    x-drover-remote-signer: true
    %end
    %unless remote-signer
    # Each node asks its client which key it has loaded. A follower with this one is stopped until a cleanup.
    x-drover-validator-address: ${validator-address}
    # The follower does not start while this file is missing, or names that address.
    x-drover-follower-key-file: ${follower-key-file}
    %end
  checks:
    # A validator whose blocks stop, or fall behind those of the follower, has failed. A halted chain restarts nothing.
    %unless block-attribute
    block: {http: ${block-url}, block-time: ${chain}, interval: 5s, advances-within: 30s, max-behind: 3min}
    %end
    %if block-attribute
    block: {http: ${block-url}, block-time: ${chain}, attribute: ${block-attribute}, interval: 5s, advances-within: 30s, max-behind: 3min}
    %end
