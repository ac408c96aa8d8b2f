cluster: shop
node: alice
role: member
data: /var/lib/drover
members:
  alice: {addresses: ["192.0.2.1", "[2001:db8::1]:7900"], replication: "192.0.2.1:7801"}
  bob: {addresses: ["bob.example:7800"]}
  carol: {addresses: ["192.0.2.3"], witness: true}
tls: {authority: authority.pem, certificate: alice.pem, key: alice.key}
heartbeat: {interval: 250ms, missed: 4}
election: {min: 500ms, max: 1s}
patience: {restart: 5s, standstill: 45s, boot: 20s}
resource-agents: {ocf: /usr/lib/ocf, init-scripts: /etc/init.d, fence: [/usr/sbin], at-once: 8, watch: 50ms}
reach: [192.0.2.254]
watchdog: /dev/watchdog
agents: [box]
metrics: {address: "127.0.0.1:9664"}
