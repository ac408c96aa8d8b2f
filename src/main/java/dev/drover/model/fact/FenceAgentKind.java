package dev.drover.model.fact;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Lists what fence agents do to a node. It covers the package fence-agents 4.12 of Debian, whose
 * metadata do not tell: an agent that only pings also offers {@code reboot}.
 */
public enum FenceAgentKind {
  /** It turns a machine off through a controller that gets its power from that machine. */
  MANAGEMENT_CONTROLLER("alom amt* drac* idrac ilo* imm ipmi* irmc redfish rsa rsb"),
  /** It cuts one power supply of a machine at an outlet. */
  POWER_SWITCH(
      "apc* cdu* cyberpower* eaton* emerson* eps* ipdu* lindypdu* netio* raritan* tripplite* wti*"),
  /** It turns a virtual machine or container off, and needs its host for that. */
  HYPERVISOR(
      "docker kubevirt ldom pve rhevm skalar vbox virsh vmware vmware_rest vmware_soap xenapi zvmip"),
  /** It turns a machine off through the API of a cloud. */
  CLOUD("aliyun aws azure_arm ecloud gce ibm_powervs ibm_vpc ironic openstack ovh vmware_vcloud"),
  /** It turns a machine off or resets it in another way, such as through its chassis. */
  OTHER_POWER(
      "bladecenter cisco_ucs hds_cb hpblade ibmblade ibmz intelmodular lpar powerman rcd_serial sbd"),
  /** It cuts a machine off from its storage or a network, and leaves it running. */
  ISOLATION("brocade cisco_mds ifmib mpath sanbox2 scsi"),
  /** It confirms that the kernel has crashed, so that no service runs there. */
  CRASH_DUMP("kdump"),
  /** It switches nothing, and only decides whether the later devices of its level are used. */
  HEURISTIC("heuristics_*"),
  /** It switches nothing, and only presumes that a machine is off, or tells another system so. */
  OBSERVER("ack_manual compute crosslink evacuate"),
  /** It only pretends to switch, for tests, and is trusted like an unknown agent. */
  DUMMY("dummy"),
  /** Any other agent. It is trusted to turn a machine off if it offers the action `reboot`. */
  UNKNOWN("*");

  private final Pattern agents;

  /** Takes the names without {@code fence_}. An asterisk stands for any ending. */
  FenceAgentKind(String names) {
    agents = Pattern.compile("fence_(" + names.replace(' ', '|').replace("*", ".*") + ")");
  }

  /** Returns the kind of an agent, such as {@code fence_ipmilan}. */
  public static FenceAgentKind of(String agent) {
    return Arrays.stream(values())
        .filter(kind -> kind.agents.matcher(agent).matches())
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** Whether the agent's success proves nothing, so that it never counts as fencing. */
  public boolean onlyObserves() {
    return this == HEURISTIC || this == OBSERVER;
  }

  /** Whether a node is known to keep running after the agent has succeeded. */
  public boolean leavesPower() {
    return this == ISOLATION || onlyObserves();
  }
}
