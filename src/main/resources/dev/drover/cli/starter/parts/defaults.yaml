defaults:
  # A service does not move back when a node returns. It restarts in place, and moves after its third failure within an hour.
  # If failures leave it no node, it is tried again after 10 s, and then at longer intervals of up to 320 s.
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h, x-drover-retry-after: 10s}
