defaults:
  # A service does not move back when a node returns. It restarts in place, and moves after its third failure within an hour.
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h}
