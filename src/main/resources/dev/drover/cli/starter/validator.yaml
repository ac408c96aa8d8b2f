# The validator signs on one machine. A follower without the key keeps the backup's chain database current. See docs/validator.md.
%include name.yaml

options:
  %include fencing-options.yaml

%include defaults.yaml

%include nodes.yaml

resources:
  %if ip
  - group: signer
    options: {priority: 10}
    members:
      %include address.yaml
      %include validator.yaml
  %end
  %unless ip
  %include validator.yaml
  %end
  - primitive: follower
    agent: ${follower-agent}
    %if follower-directory
    parameters: {project_directory: ${follower-directory}}
    %end
    operations: {monitor: 10s}
    checks:
      block: {http: ${block-url}, block-time: ${chain}, interval: 5s, advances-within: 30s}
  %include devices.yaml
%include levels.yaml

constraints:
  # The two units use the same database, so they never share a machine. A failing follower does not move the validator.
  - {colocate: follower, with: ${service}, score: -INFINITY, influence: false}
  - {order: [stop follower, start ${service}], symmetrical: false}
  - {order: [stop ${service}, start follower], symmetrical: false}
