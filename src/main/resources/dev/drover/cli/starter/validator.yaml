# The validator signs on one machine. A follower without the key keeps the backup's chain database current. See docs/validator.md.
%include name.yaml

options:
  %include fencing-options.yaml

%include nodes.yaml

resources:
  %if ip
  - group: ${service}
    # A failure counts for an hour. After the third on a node, the service moves.
    %if favoured
    options: {priority: 10, failure-timeout: 1h}
    %end
    %unless favoured
    options: {failure-timeout: 1h}
    %end
    members:
      %include address.yaml
      %include validator.yaml
  %end
  %unless ip
  %include validator.yaml
  %end
  - primitive: ${follower}
    agent: ${follower-agent}
    %if follower-directory
    parameters: {project_directory: ${follower-directory}}
    %end
    options: {failure-timeout: 1h}
    checks:
      # The client may need minutes to open its database.
      %unless block-attribute
      block: {http: ${block-url}, block-time: ${chain}, interval: 5s, advances-within: 30s, startup: 10min}
      %end
      %if block-attribute
      block: {http: ${block-url}, block-time: ${chain}, attribute: ${block-attribute}, interval: 5s, advances-within: 30s, startup: 10min}
      %end
  %include devices.yaml
%include levels.yaml

constraints:
  # The two units use the same database, so they never share a machine. A failing follower does not move the validator.
  - {colocate: ${follower}, with: ${service}, score: -INFINITY, influence: false}
  - {order: [stop ${follower}, start ${service}], symmetrical: false}
  - {order: [stop ${service}, start ${follower}], symmetrical: false}
