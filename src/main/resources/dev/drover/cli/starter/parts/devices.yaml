%if devices

# The monitors show a dead fencing device before it is needed. A device that has failed is tried again after two minutes.
%end
%each devices
- primitive: ${name}
  agent: ${agent}
  parameters: {pcmk_host_list: ${node}, ${parameters}}
  options: {failure-timeout: 2min}
  operations: {monitor: 1min}
%end
