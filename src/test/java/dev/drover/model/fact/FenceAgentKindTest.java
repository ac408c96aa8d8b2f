package dev.drover.model.fact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FenceAgentKindTest {
  /** The programs of fence-agents 4.12.1 in Debian 12. */
  private static final String PACKAGED =
      """
      ack_manual aliyun alom amt apc apc_snmp aws azure_arm bladecenter brocade cdu cisco_mds
      cisco_ucs compute crosslink cyberpower_ssh docker drac drac5 dummy eaton_snmp ecloud emerson
      eps evacuate gce hds_cb heuristics_ping hpblade ibm_powervs ibm_vpc ibmblade ibmz idrac
      ifmib ilo ilo2 ilo3 ilo3_ssh ilo4 ilo4_ssh ilo5 ilo5_ssh ilo_moonshot ilo_mp ilo_ssh imm
      intelmodular ipdu ipmilan ipmilanplus ironic kdump kubevirt ldom lindypdu lpar mpath netio
      openstack ovh powerman pve raritan raritan_px3 rcd_serial redfish rhevm rsa rsb sanbox2 sbd
      scsi skalar tripplite_snmp vbox virsh vmware vmware_rest vmware_soap vmware_vcloud wti
      xenapi zvmip
      """;

  @Test
  void everyPackagedAgentIsKnown() {
    assertThat(Stream.of(PACKAGED.strip().split("\\s+")))
        .noneMatch(name -> FenceAgentKind.of("fence_" + name) == FenceAgentKind.UNKNOWN);
  }

  @Test
  void anyOtherAgentIsTrusted() {
    assertThat(Stream.of("fence_hetzner", "fence_scsi2", "external/ssh").map(FenceAgentKind::of))
        .containsOnly(FenceAgentKind.UNKNOWN)
        .noneMatch(FenceAgentKind::leavesPower);
  }
}
