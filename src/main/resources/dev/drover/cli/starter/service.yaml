%if ip
# A systemd service runs on one machine, and its address moves with it. See docs/services.md.
%end
%unless ip
# A systemd service runs on one machine. A load balancer asks the daemons which one that is. See docs/proxy.md.
%end
%include name.yaml

options:
  %include fencing-options.yaml

%include defaults.yaml

%include nodes.yaml

resources:
  # The members run on the same node. They start in this order, and stop in the reverse one.
  - group: service
    options: {priority: 10}
    members:
      %if device
      # All nodes must see this same disk, and none may mount it at boot.
      - primitive: disk
        agent: ocf:heartbeat:Filesystem
        parameters: {device: ${device}, directory: ${mount-point}, fstype: ${fstype}}
        operations: {monitor: {interval: 20s, timeout: 40s}, start: {timeout: 60s}, stop: {timeout: 60s}}
      %end
      %if ip
      %include address.yaml
      %end
      - primitive: ${unit}
        agent: ${agent}
        options:
          # Only Drover can start the unit: no other unit, no socket, and no `systemctl start`.
          x-drover-refuse-foreign-starts: true
          %if endpoint
          %include endpoint.yaml
          %end
        # These timeouts must exceed those of the unit, which are 90 s by default.
        operations: {monitor: 10s, start: {timeout: 100s}, stop: {timeout: 100s}}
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
