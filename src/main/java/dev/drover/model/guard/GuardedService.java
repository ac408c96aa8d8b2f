package dev.drover.model.guard;

import dev.drover.model.AgentId;
import java.util.List;

/**
 * A unit or a Compose project that a node must not start by itself.
 *
 * @param agent for a project, its type is the name under which the node knows it
 */
public record GuardedService(AgentId agent, StartGuard guard) {
  /** Reads the result of {@link #format}. */
  public static GuardedService parse(String text) {
    for (StartGuard guard : List.of(StartGuard.DEFAULT, StartGuard.SIGNER)) {
      if (text.startsWith(prefixOf(guard))) {
        return new GuardedService(AgentId.parse(text.substring(prefixOf(guard).length())), guard);
      }
    }
    return new GuardedService(AgentId.parse(text), StartGuard.STATED);
  }

  /**
   * Returns the text for a node. Release 0.7.0 takes the prefix of an implied guard for a standard
   * that has no units. So it installs no such guard, and removes those of a later release.
   */
  public String format() {
    return guard == StartGuard.STATED ? agent.toString() : prefixOf(guard) + agent;
  }

  private static String prefixOf(StartGuard guard) {
    return guard.name() + ":";
  }
}
