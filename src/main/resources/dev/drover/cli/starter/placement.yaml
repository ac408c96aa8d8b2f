constraints:
  %each unprobed-bans
  - {locate: ${resource}, on: ${node}, score: -INFINITY, discovery: never}
  %end
  %if voter-is-probed
  # Drover neither looks for the service on these nodes, nor guards it. Do not install it there.
    %each bans
  - {locate: ${resource}, on: ${node}, score: -INFINITY, discovery: never}
    %end
  %end
  %unless voter-is-probed
    %each bans
  - {locate: ${resource}, on: ${node}, score: -INFINITY}
    %end
  %end
  %each hosts
  # ${resource} follows ${host}, and its failures do not move that service.
  - colocate: ${resource}
    %if promoted
    role: Promoted
    %end
    with: ${host}
    %if host-promoted
    with-role: Promoted
    %end
    score: INFINITY
    influence: false
  %end
  %each orders
  - {order: [${first}, ${then}]}
  %end
  %if start-orders
  # Only the start of the timer waits, so that a running job holds up no failover of what it needs.
  %end
  %each start-orders
  - {order: [${first}, ${then}], symmetrical: false}
  %end
  %if groups-share-node
  # The two start on different nodes if they can, and share one after a failover.
  - {colocate: ${service}, with: ${earlier-group}, score: -1, influence: false}
  %end
