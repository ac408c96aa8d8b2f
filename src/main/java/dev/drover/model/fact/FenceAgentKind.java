package dev.drover.model.fact;

import dev.drover.model.AgentTable;
import java.util.Arrays;

/**
 * Lists what fence agents do to a node. {@link AgentTable} has the agents of each kind, because
 * their metadata do not tell: an agent that only pings also offers {@code reboot}.
 */
public enum FenceAgentKind {
  /** It turns a machine off through a controller that gets its power from that machine. */
  MANAGEMENT_CONTROLLER,
  /** It cuts one power supply of a machine at an outlet. */
  POWER_SWITCH,
  /** It turns a virtual machine or container off, and needs its host for that. */
  HYPERVISOR,
  /** It turns a machine off through the API of a cloud. */
  CLOUD,
  /** It turns a machine off or resets it in another way, such as through its chassis. */
  OTHER_POWER,
  /** It cuts a machine off from its storage or a network, and leaves it running. */
  ISOLATION,
  /** It confirms that the kernel has crashed, so that no service runs there. */
  CRASH_DUMP,
  /** It switches nothing, and only decides whether the later devices of its level are used. */
  HEURISTIC,
  /** It switches nothing, and only presumes that a machine is off, or tells another system so. */
  OBSERVER,
  /** It only pretends to switch, for tests, and is trusted like an unknown agent. */
  DUMMY,
  /** Any other agent. It is trusted to turn a machine off if it offers the action `reboot`. */
  UNKNOWN;

  /** Returns the kind of an agent, such as {@code fence_ipmilan}. */
  public static FenceAgentKind of(String agent) {
    return Arrays.stream(values())
        .filter(kind -> kind != UNKNOWN && AgentTable.lists(kind, agent, agent))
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
