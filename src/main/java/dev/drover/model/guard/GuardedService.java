package dev.drover.model.guard;

import dev.drover.model.AgentId;

/**
 * A unit or a Compose project that a node must not start by itself.
 *
 * @param agent for a project, its type is the name under which the node knows it
 */
public record GuardedService(AgentId agent, StartGuard guard) {
  private static final String DEFAULT_PREFIX = "DEFAULT:";

  /** Reads the result of {@link #format}, which does not say why a guard is strict. */
  public static GuardedService parse(String text) {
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
    return guard.isStrict() ? agent.toString() : DEFAULT_PREFIX + agent;
  }

  private static AgentId agentAfter(String prefix, String text) {
    return AgentId.parse(text.substring(prefix.length()));
  }
}
