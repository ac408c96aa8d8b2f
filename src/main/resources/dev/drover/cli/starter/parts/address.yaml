- primitive: ${address}
  agent: ocf:heartbeat:IPaddr2
  %if interface
  parameters: {ip: ${ip}, cidr_netmask: ${prefix-length}, nic: ${interface}}
  %end
  %unless interface
  parameters: {ip: ${ip}, cidr_netmask: ${prefix-length}}
  %end
