package dev.drover.model.plan;

import dev.drover.model.AgentId;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.status.ExaminationSubject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the leader asks a node to examine.
 *
 * @param agent the resource's agent; null if the examination does not need it
 * @param parameters those of the agent, the settings of the check, or the references to secret
 *     files
 * @param options the meta attributes for the agent
 */
public record Examination(
    ExaminationSubject subject,
    @Nullable AgentId agent,
    Map<String, String> parameters,
    Map<String, String> options) {
  /** As seldom as still shows a fault within two minutes. */
  private static final Duration INTERVAL = Duration.ofSeconds(80);

  private static final Duration FENCING_INTERVAL = Duration.ofMinutes(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The result must arrive before the requests between nodes expire. */
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

  /** Creates an examination for which the node needs to know only the subject. */
  public static Examination of(ExaminationSubject subject) {
    return new Examination(subject, null, Map.of(), Map.of());
  }

  /** Returns the configured check; empty for any other kind. */
  public Optional<CheckConfig> check() {
    return subject.kind() == ExaminationKind.CHECK
        ? Optional.of(new CheckConfig(subject.name(), parameters))
        : Optional.empty();
  }

  public Duration interval() {
    return subject.kind() == ExaminationKind.FENCING
        ? FENCING_INTERVAL
        : check().map(CheckConfig::interval).orElse(INTERVAL);
  }

  public Duration timeout() {
    return switch (subject.kind()) {
      case FENCING, COMPOSE, DATABASE, RESTART_POLICY, MOUNTS -> MAX_TIMEOUT;
      default ->
          Collections.min(List.of(MAX_TIMEOUT, check().map(CheckConfig::timeout).orElse(TIMEOUT)));
    };
  }

  /**
   * Returns the result of a run that does not end. That shows nothing about a data directory, whose
   * fault would keep the signer from a node, or about the lines of a file.
   */
  public ExaminationResult resultOfHang(String reason) {
    return switch (subject.kind()) {
      case DATABASE, RESTART_POLICY, MOUNTS, FSTAB, DRBD -> ExaminationResult.GAVE_WAY;
      default -> ExaminationResult.failed(reason);
    };
  }

  /** Leaves out the parameters, which may be secret. */
  @Override
  public String toString() {
    return subject.describe();
  }
}
