package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.fact.AgentTrait;
import java.util.Locale;
import java.util.Map;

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
    return AgentTrait.VALIDATES_WHILE_IDLE.appliesTo(agent) ? IDLE : FILES;
  }
}
