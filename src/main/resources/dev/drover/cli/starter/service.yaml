%if ip
# A systemd service runs on one machine, and its address moves with it. See docs/services.md.
%end
%unless ip
# A systemd service runs on one machine. A load balancer asks the daemons which one that is. See docs/proxy.md.
%end
%include name.yaml

options:
  %include fencing-options.yaml

%include nodes.yaml

resources:
  # The members run on the same node. They start in this order, and stop in the reverse one.
  - group: service
    # A failure counts for an hour. After the third on a node, the service moves.
    options: {failure-timeout: 1h}
    members:
      %if device
      # All nodes must see this same disk, and none may mount it at boot.
      - primitive: disk
        agent: ocf:heartbeat:Filesystem
        parameters: {device: ${device}, directory: ${mount-point}, fstype: ${fstype}}
      %end
      %if ip
      %include address.yaml
      %end
      - primitive: ${unit}
        agent: ${agent}
        %if endpoint
        options:
          %include endpoint.yaml
        %end
        %if has-checks
        checks:
          %if check-url
          up: {http: ${check-url}, startup: 2min}
          %end
          %if configuration-check
          # An idle node reports what would keep the program from starting there. This may create its empty log files.
          configuration: {command: ${configuration-check}, role: Stopped}
          %end
          %if port-check
          port-free: {command: ${port-check}, role: Stopped}
          %end
        %end
  %include devices.yaml
%include levels.yaml
