%if timer
# A timer and its job run on one machine. A planned move waits for a running job. See docs/services.md.
%end
%if ip
# ${kind} runs on one machine, and its address moves with it. See docs/services.md.
%end
%if balanced
# ${kind} runs on one machine. A load balancer asks the daemons which one that is. See docs/proxy.md.
%end
%include name.yaml

options:
  %include fencing-options.yaml

%include nodes.yaml

resources:
  %if drbd
  # DRBD replicates the disk. Only its primary may mount it. See docs/drbd.md.
  - clone: ${disk-clone}
    options: {promotable: true, notify: true, clone-max: 2, failure-timeout: 1h}
    of:
      primitive: ${disk}
      agent: ocf:linbit:drbd
      parameters: {drbd_resource: ${drbd}}
      operations:
        - {operation: monitor, interval: 29s, role: Promoted}
        - {operation: monitor, interval: 31s, role: Unpromoted}
        # A promotion without the peer waits for the handler `fence-peer`.
        - {operation: promote, timeout: 240s}

  %end
  %if group
  # The members run on the same node. They start in this order, and stop in the reverse one.
  - group: ${service}
    %include failures.yaml
    members:
      %if shared-disk
      # All nodes must see this same disk, and none may mount it at boot.
      %end
      %if device
      - primitive: ${files}
        agent: ocf:heartbeat:Filesystem
        parameters: {device: ${device}, directory: ${mount-point}, fstype: ${fstype}}
      %end
      %if ip
      %include address.yaml
      %end
      %include unit.yaml
  %end
  %unless group
  %include unit.yaml
  %end
  %include devices.yaml
%include levels.yaml
%if drbd

constraints:
  - {colocate: ${service}, with: ${disk-clone}, with-role: Promoted, score: INFINITY}
  - {order: [promote ${disk-clone}, start ${service}]}
  # DRBD's handler `fence-peer` gives this attribute to a node that has missed writes, and `unfence-peer` removes it.
  - id: ${handlers-ban}
    locate: ${disk-clone}
    role: Promoted
    where: {attribute: ${outdated}, is: "true"}
    score: -INFINITY
%end
