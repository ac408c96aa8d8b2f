constraints:
  %each bans
  - {locate: ${resource}, on: ${node}, score: -INFINITY}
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
  %if avoided-group
  # The two start on different nodes if they can, and share one after a failover.
  - {colocate: ${service}, with: ${avoided-group}, score: -1, influence: false}
  %end
