package dev.drover.model.guard;

import dev.drover.model.AgentId;

/**
 * A unit or a Compose project that a node must not start by itself.
 *
 * @param agent for a project, its type is the name under which the node knows it
 * @param isLeftToOperator whether the default guard lets the stopped unit start on this node: see
 *     {@link UnmanagedUnits}
 */
public record GuardedService(AgentId agent, StartGuard guard, boolean isLeftToOperator) {
  private static final String DEFAULT_PREFIX = "DEFAULT:";
  private static final String UNMANAGED_PREFIX = "UNMANAGED:";

  /** Creates a service that is not left to an operator. */
  public GuardedService(AgentId agent, StartGuard guard) {
    this(agent, guard, false);
  }

  /** Reads the result of {@link #format}, which does not say why a guard is strict. */
  public static GuardedService parse(String text) {
    if (text.startsWith(UNMANAGED_PREFIX)) {
      return new GuardedService(agentAfter(UNMANAGED_PREFIX, text), StartGuard.DEFAULT, true);
    }
    if (text.startsWith(DEFAULT_PREFIX)) {
      return new GuardedService(agentAfter(DEFAULT_PREFIX, text), StartGuard.DEFAULT);
    }
    return new GuardedService(AgentId.parse(text), StartGuard.STATED);
  }

  /**
   * Returns the text for a node. Release 0.7.0 has only the strict guard, and takes a prefix for a
   * standard that has no units. So it keeps a signer's guard, and removes a default one.
   */
  public String format() {
    if (guard.isStrict()) {
      return agent.toString();
    }
    return (isLeftToOperator ? UNMANAGED_PREFIX : DEFAULT_PREFIX) + agent;
  }

  /** Returns a copy that an operator may start. */
  public GuardedService leftToOperator() {
    return new GuardedService(agent, guard, true);
  }

  private static AgentId agentAfter(String prefix, String text) {
    return AgentId.parse(text.substring(prefix.length()));
  }
}
