package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.fact.ValueParser;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource option with which an operator waives a part of the evidence that a unit has stopped.
 */
public enum StopWaiver {
  /** Processes that {@code KillMode} lets survive are not the service. */
  LEFTOVER_PROCESSES("x-drover-allow-leftover-processes"),

  /** Neither stop commands nor a container engine need to confirm the stop. */
  UNCONFIRMED_STOP("x-drover-allow-unconfirmed-stop");

  private static final Set<String> STANDARDS = Set.of("systemd", "service", "lsb");

  private final String option;

  StopWaiver(String option) {
    this.option = option;
  }

  public String option() {
    return option;
  }

  /** Checks whether the options of a resource grant this waiver. */
  public boolean isGrantedBy(Map<String, String> options) {
    return ValueParser.isTrue(options.getOrDefault(option, ""));
  }

  /** Adds {@code false} for each waiver that is not among the options of a unit or init script. */
  public static void denyUnlessSet(@Nullable AgentId agent, Map<String, String> options) {
    if (agent != null && STANDARDS.contains(agent.standard())) {
      Stream.of(values()).forEach(waiver -> options.putIfAbsent(waiver.option, "false"));
    }
  }
}
