- primitive: address
  agent: ocf:heartbeat:IPaddr2
  parameters: {ip: ${ip}, cidr_netmask: ${prefix-length}}
  operations: {monitor: 10s}
