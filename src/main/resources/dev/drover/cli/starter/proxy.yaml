# A proxy runs on every machine, and an address on one of them. See docs/proxy.md.
%include name.yaml

options:
  %if fencing
  %include fencing-options.yaml
  %end
  %unless fencing
  # Both machines have the address during a split. Both site files need `reach`.
  fencing-enabled: false
  %end
  %if failed-stop-blocks
  x-suppress-failed-stop-blocks: There is no fencing device. Removing an address hardly ever fails.
  %end

%include nodes.yaml

resources:
  - clone: ${proxies}
    # After its third failure, a proxy pauses for ten minutes, unless it then runs nowhere.
    # With the default threshold, it would be retried after 10 s.
    %unless instances
    options: {migration-threshold: 3, failure-timeout: 10min}
    %end
    %if instances
    options: {migration-threshold: 3, failure-timeout: 10min, clone-max: ${instances}}
    %end
    of:
      primitive: ${unit}
      agent: ${agent}
      %unless fencing
      options: {x-drover-safe-to-run-twice: true}
      %end
      %if has-checks
      checks:
        %if check-url
        up: {http: ${check-url}, interval: 1s, timeout: 1s, failures: 2, startup: 10s}
        %end
        %if configuration-check
        # `drover status` reports a configuration with which the proxy would not restart.
        configuration: {command: ${configuration-check}, affects: status}
        %end
      %end
  %include address.yaml
    options:
      %unless fencing
      x-drover-safe-to-run-twice: true
      # Without fencing, a stop that has failed is repeated only when that failure expires.
      failure-timeout: 5min
      %end
      %if favoured
      priority: 10
      %end
      %if fencing
      failure-timeout: 10min
      %end
      %if endpoint
      %include endpoint.yaml
      %end
  %if fencing
  %include devices.yaml
  %end
%include levels.yaml

constraints:
  - {colocate: ${address}, with: ${proxies}, score: INFINITY}
