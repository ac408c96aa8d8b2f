package dev.drover.model.config;

import dev.drover.model.AgentId;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Lists which built-in examinations a resource gets. */
public enum ExaminationScope {
  NEVER,
  /** All but the agent's {@code validate-all}. */
  FILES,
  /** Also {@code validate-all}, where the resource does not run. */
  IDLE,
  /** Also {@code validate-all}, on every node. */
  ALWAYS;

  public static final String OPTION = "x-drover-examine";

  /** The agents whose {@code validate-all} was seen to be harmless and true on an idle node. */
  private static final Set<String> VALIDATED_AGENTS = Set.of("ocf:heartbeat:IPaddr2");

  /** Returns the scope of a primitive with these options. */
  public static ExaminationScope of(AgentId agent, Map<String, String> options) {
    return switch (options.getOrDefault(OPTION, "").toLowerCase(Locale.ROOT)) {
      case "never" -> NEVER;
      case "idle" -> IDLE;
      case "always" -> ALWAYS;
      default -> defaultOf(agent);
    };
  }

  private static ExaminationScope defaultOf(AgentId agent) {
    if ("drover".equals(agent.provider())) {
      return ALWAYS;
    }
    return VALIDATED_AGENTS.contains(agent.toString()) ? IDLE : FILES;
  }
}
