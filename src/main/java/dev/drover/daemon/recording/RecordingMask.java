package dev.drover.daemon.recording;

import dev.drover.model.AgentId;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.facts.MaskedDigests;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Replaces the secrets of a recording in a way that leaves its decision as it is. Equal secrets get
 * the same numbered mask, because constraints may compare attributes.
 */
public final class RecordingMask {
  private static final String PROMOTION_SCORE_PREFIX = "master-";

  private final Map<String, String> masks = new HashMap<>();
  private final Secrets secrets;

  private RecordingMask(Secrets secrets) {
    this.secrets = secrets;
  }

  /**
   * Returns a recording without secrets.
   *
   * @param isPrivate whether an agent declares a parameter as private
   */
  public static Recording apply(Recording recording, BiPredicate<AgentId, String> isPrivate) {
    // The scheduler itself reads the parameters of a connection, which has no private ones.
    BiPredicate<AgentId, String> isHidden =
        (agent, name) -> !agent.isRemoteConnection() && isPrivate.test(agent, name);
    ClusterState state = recording.state();
    RecordingMask mask = new RecordingMask(findSecrets(state, isHidden));
    ClusterState masked =
        new ClusterState(
            mask.maskConditions(Secrets.replace(state.configuration(), isHidden, mask::maskFor)),
            mask.maskStatus(state.status()));
    return new Recording(
        recording.summary().mask(mask.secrets),
        MaskedDigests.replace(state, masked, recording.summary().time()),
        recording.restartTimeoutMs(),
        recording.builtInRules(),
        recording.ownRules(),
        recording.plan(),
        true);
  }

  /** Returns the secrets of a state's configuration and attributes. */
  public static Secrets findSecrets(ClusterState state, BiPredicate<AgentId, String> isPrivate) {
    return Secrets.of(
        state.configuration(),
        state.status().nodes().stream()
            .flatMap(node -> Stream.of(node.attributes(), node.privateAttributes()))
            .toList(),
        isPrivate);
  }

  private String maskFor(String secret) {
    return masks.computeIfAbsent(secret, unknown -> Secrets.MASK + (masks.size() + 1));
  }

  private String maskAttribute(String name, String value) {
    // The name of a resource, such as `token-store`, does not make its promotion score a secret.
    boolean isScore = name.startsWith(PROMOTION_SCORE_PREFIX) && Score.parse(value).isPresent();
    return isScore ? value : Secrets.replaceValue(name, value, this::maskFor);
  }

  /** Also masks the known secrets that an agent has copied into an attribute. */
  private String maskReportedValue(String name, String value) {
    String masked = maskAttribute(name, value);
    return !masked.equals(value) || value.matches("-?\\d{1,7}") ? masked : secrets.maskText(value);
  }

  private Map<String, String> maskAttributes(Map<String, String> attributes) {
    // The cluster's own attributes hold counts, times and digests.
    return replaceValues(
        attributes,
        (name, value) ->
            RememberedAttributes.isClusterAttribute(name) ? value : maskReportedValue(name, value));
  }

  private Configuration maskConditions(Configuration configuration) {
    return ConfigurationSettings.replaceSets(
            configuration,
            (section, owner, sets) -> sets.stream().map(this::maskCondition).toList())
        .withLocations(configuration.locations().stream().map(this::maskCondition).toList());
  }

  private SettingSet maskCondition(SettingSet set) {
    ConditionExpression condition = set.condition();
    return condition == null
        ? set
        : new SettingSet(set.id(), set.score(), maskCondition(condition), set.values());
  }

  private LocationConstraint maskCondition(LocationConstraint old) {
    return new LocationConstraint(
        old.id(),
        old.resource(),
        old.pattern(),
        old.sets(),
        old.role(),
        old.node(),
        old.score(),
        old.rules().stream()
            .map(
                rule ->
                    new LocationRule(
                        rule.id(),
                        rule.score(),
                        rule.scoreAttribute(),
                        rule.role(),
                        maskCondition(rule.condition())))
            .toList(),
        old.discovery());
  }

  private ConditionExpression maskCondition(ConditionExpression condition) {
    if (condition instanceof ConditionExpression.All all) {
      return new ConditionExpression.All(all.parts().stream().map(this::maskCondition).toList());
    } else if (condition instanceof ConditionExpression.Any any) {
      return new ConditionExpression.Any(any.parts().stream().map(this::maskCondition).toList());
    } else if (condition instanceof ConditionExpression.AttributeTest test
        && test.value() != null
        && test.source().equals("literal")) {
      return new ConditionExpression.AttributeTest(
          test.attribute(),
          test.operation(),
          test.type(),
          maskAttribute(test.attribute(), test.value()),
          test.source());
    }
    return condition;
  }

  private ReportedClusterStatus maskStatus(ReportedClusterStatus status) {
    return status
        .with(
            status.quorate(),
            status.nodes().stream()
                .map(
                    node ->
                        node.publicCopyWith(
                            maskAttributes(node.attributes()),
                            node.history().stream().map(this::maskHistory).toList()))
                .toList(),
            status.tickets().stream()
                .map(
                    ticket ->
                        new TicketState(
                            ticket.id(),
                            ticket.granted(),
                            ticket.standby(),
                            ticket.lastGranted(),
                            maskAttributes(ticket.attributes())))
                .toList())
        .withMemory(maskMemory(status.memory()));
  }

  private ResourceHistory maskHistory(ResourceHistory history) {
    return new ResourceHistory(
        history.resource(),
        history.agent(),
        history.attributes(),
        history.operations().stream()
            .map(
                old ->
                    new OperationRecord(
                        old.id(),
                        old.key(),
                        old.operation(),
                        old.intervalMs(),
                        old.callId(),
                        old.status(),
                        old.exitCode(),
                        old.expectedExitCode(),
                        old.transitionKey(),
                        old.lastRun(),
                        old.lastChange(),
                        old.exitReason().isEmpty() ? "" : secrets.maskText(old.exitReason()),
                        old.migrateSource(),
                        old.migrateTarget(),
                        old.attributes()))
            .toList());
  }

  private ClusterMemory maskMemory(ClusterMemory memory) {
    return new ClusterMemory(
        replaceValues(
            memory.fencings(),
            (node, old) ->
                new ClusterMemory.Fencing(
                    old.time(),
                    secrets.maskText(old.reason()),
                    secrets.maskText(old.result()),
                    old.returnedAt(),
                    old.isConfirmed())),
        memory.locations(),
        replaceValues(
            memory.attributes(),
            (node, remembered) ->
                new RememberedAttributes(
                    replaceValues(
                        remembered.values(),
                        (name, old) ->
                            new RememberedAttributes.Value(
                                maskReportedValue(name, old.text()),
                                old.changedAt(),
                                old.erasedAt())))),
        memory.skippedWaits(),
        memory.reboots(),
        memory.clockLag());
  }

  private static <V> Map<String, V> replaceValues(
      Map<String, V> map, BiFunction<String, V, V> replacement) {
    Map<String, V> replaced = new LinkedHashMap<>(map);
    replaced.replaceAll(replacement);
    return replaced;
  }
}
