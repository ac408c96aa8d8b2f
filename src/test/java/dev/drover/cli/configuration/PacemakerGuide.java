package dev.drover.cli.configuration;

import java.util.List;

/** A guide that sets up an active/backup pair by {@code pcs}, with {@code drover} in its place. */
final class PacemakerGuide {
  /**
   * The commands of a guide for an active/backup pair, and what each prints in a running cluster.
   */
  static final List<String[]> STEPS =
      List.of(
          new String[] {"property set stonith-enabled=false", "applied"},
          new String[] {"property", "fencing-enabled: false"},
          new String[] {
            "resource create VIP1 ocf:heartbeat:IPaddr2 ip=192.168.0.210 cidr_netmask=24 nic=eth0 op monitor interval=10s",
            "Start      VIP1"
          },
          new String[] {
            "resource create VIP2 ocf:heartbeat:IPaddr2 ip=192.168.0.220 cidr_netmask=24 nic=eth0 op monitor interval=10s",
            "Start      VIP2"
          },
          new String[] {"resource", "VIP1\t(ocf:heartbeat:IPaddr2)"},
          new String[] {"resource op defaults timeout=25s", "applied"},
          new String[] {"resource op defaults", "timeout: 25s"},
          new String[] {
            "resource create peerservice service:peer op monitor interval=1min --force", "applied"
          },
          new String[] {
            "resource create ctzservice service:ctz op monitor interval=1min", "applied"
          },
          new String[] {"resource group add Peer VIP1 peerservice", "applied"},
          new String[] {"resource group add Ctz VIP2 ctzservice", "applied"},
          new String[] {"resource", "Resource Group: Peer"},
          new String[] {"constraint order VIP1 then peerservice", "applied"},
          new String[] {"constraint", "start VIP1 then start peerservice (kind:Mandatory)"},
          new String[] {"resource disable Ctz --wait=1min", "ctzservice is stopped"},
          new String[] {"status", "peerservice\t(service:peer):\t Started"});

  private PacemakerGuide() {}
}
