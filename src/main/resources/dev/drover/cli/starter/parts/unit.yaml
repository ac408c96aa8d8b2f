- primitive: ${unit}
  agent: ${agent}
  %if directory
  parameters: {project_directory: ${directory}}
  %end
  %unless group
  %include failures.yaml
  %end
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
