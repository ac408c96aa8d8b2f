package dev.drover.recording;

import dev.drover.model.AgentId;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Setting;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.status.TrackedCondition;
import dev.drover.scheduler.facts.MaskedDigests;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the secrets of a state in a way that leaves its decision as it is. Equal attributes get
 * the same numbered mask, because constraints may compare them. Parameters get no number, which
 * would reveal that a password is used twice.
 */
public final class RecordingMask {
  private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d{1,7}(\\.\\d+)?|INFINITY)");

  private final Map<String, String> masks = new HashMap<>();
  private final BiPredicate<AgentId, String> isPrivate;
  private final Secrets secrets;
  private final Secrets secretsByName;

  /** The attributes whose numbers are scores, or are compared with a limit. */
  private final Set<String> numericAttributes = new HashSet<>();

  /** The parameters that conditions compare with attributes. */
  private final Set<String> comparedParameters = new HashSet<>();

  /** The values that the masked configuration shows. */
  private final Set<String> visibleValues = new HashSet<>();

  private RecordingMask(ClusterState state, BiPredicate<AgentId, String> isDeclaredPrivate) {
    // The scheduler itself reads the parameters of a connection, which has no private ones.
    isPrivate = (agent, name) -> !agent.isRemoteConnection() && isDeclaredPrivate.test(agent, name);
    secrets = findSecrets(state, isPrivate);
    secretsByName = findSecrets(state, Secrets.WITHOUT_METADATA);
    Configuration configuration = state.configuration();
    configuration
        .allResources()
        .forEach(each -> numericAttributes.add(PromotionScoreAttribute.of(each.id())));
    configuration.locations().stream()
        .flatMap(location -> location.rules().stream())
        .flatMap(rule -> Stream.ofNullable(rule.scoreAttribute()))
        .forEach(numericAttributes::add);
    for (AttributeTest test : ConfigurationSettings.listAttributeTests(configuration)) {
      if (test.comparesOrder()) {
        numericAttributes.add(test.attribute());
      }
      if (test.source().equals("param") && test.value() != null) {
        comparedParameters.add(test.value());
      }
    }
  }

  /**
   * Returns a recording without secrets.
   *
   * @param isPrivate whether an agent declares a parameter as private
   */
  public static Recording apply(Recording recording, BiPredicate<AgentId, String> isPrivate) {
    RecordingMask mask = new RecordingMask(recording.state(), isPrivate);
    return new Recording(
        recording.summary().mask(mask.secrets),
        mask.maskState(recording.state(), recording.summary().time()),
        recording.restartTimeoutMs(),
        recording.builtInRules(),
        recording.ownRules(),
        recording.plan(),
        true);
  }

  /** Returns a state without secrets, which leads to the same decision at this time. */
  public static ClusterState apply(
      ClusterState state, Instant time, BiPredicate<AgentId, String> isPrivate) {
    return new RecordingMask(state, isPrivate).maskState(state, time);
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

  private ClusterState maskState(ClusterState state, Instant time) {
    Configuration configuration = ConfigurationSettings.replace(state.configuration(), this::mask);
    ConfigurationSettings.list(configuration).forEach(each -> visibleValues.add(each.value()));
    return MaskedDigests.replace(
        state, new ClusterState(configuration, maskStatus(state.status())), time);
  }

  private String mask(Setting setting) {
    boolean isParameter = setting.owner().isAlert() || !setting.owner().agents().isEmpty();
    if (isParameter && !comparedParameters.contains(setting.name())) {
      return Secrets.replace(setting, isPrivate, secret -> Secrets.MASK);
    }
    return !isParameter && isNeededNumber(setting.name(), setting.value())
        ? setting.value()
        : Secrets.replace(setting, isPrivate, this::maskFor);
  }

  /** A name such as {@code master-token-store} does not make a score a secret. */
  private boolean isNeededNumber(String name, String value) {
    return numericAttributes.contains(InstanceName.primitiveOf(name))
        && NUMBER.matcher(value).matches();
  }

  /** Also masks the known secrets that an agent has copied into an attribute. */
  private String maskReportedValue(String name, String value) {
    String masked = mask(Secrets.setting(name, value));
    if (!masked.equals(value) || visibleValues.contains(value) || isNeededNumber(name, value)) {
      return masked;
    }
    // If an agent's metadata is unknown, each port and timeout among its parameters is private.
    masked = (NUMBER.matcher(value).matches() ? secretsByName : secrets).maskText(value);
    return masked.equals(Secrets.MASK) ? maskFor(value) : masked;
  }

  private RememberedAttributes.Value maskRemembered(String name, RememberedAttributes.Value value) {
    String earlier = value.earlierPositive();
    return new RememberedAttributes.Value(
        maskReportedValue(name, value.text()),
        value.changedAt(),
        value.erasedAt(),
        earlier == null ? null : maskReportedValue(name, earlier));
  }

  private Map<String, String> maskAttributes(Map<String, String> attributes) {
    // The cluster's own attributes hold counts, times and digests.
    return replaceValues(
        attributes,
        (name, value) ->
            RememberedAttributes.isClusterAttribute(name) ? value : maskReportedValue(name, value));
  }

  private ReportedClusterStatus maskStatus(ReportedClusterStatus status) {
    return status
        .with(
            status.quorate(),
            status.nodes().stream()
                .map(node ->
                    node.publicCopyWith(
                        maskAttributes(node.attributes()),
                        node.history().stream().map(this::maskHistory).toList()))
                .toList(),
            status.tickets().stream()
                .map(ticket ->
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
    return history.mapOperations(old ->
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
            old.attributes()));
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
            replaceValues(
                memory.locations(), (resource, old) -> old.withReasons(secrets::maskText)),
            replaceValues(
                memory.attributes(),
                (node, remembered) ->
                    new RememberedAttributes(
                        replaceValues(remembered.values(), this::maskRemembered))),
            memory.skippedWaits(),
            memory.reboots(),
            memory.clockLag(),
            null,
            memory.destinations(),
            memory.starts(),
            memory.guarded(),
            memory.signers(),
            memory.monitors())
        .withConditions(memory.trackedConditions().stream().map(this::maskCondition).toList());
  }

  private TrackedCondition maskCondition(TrackedCondition old) {
    return new TrackedCondition(
        secrets.maskText(old.name()), secrets.maskText(old.subject()), old.isTrue(), old.starts());
  }

  private static <V> Map<String, V> replaceValues(
      Map<String, V> map, BiFunction<String, V, V> replacement) {
    Map<String, V> replaced = new LinkedHashMap<>(map);
    replaced.replaceAll(replacement);
    return replaced;
  }
}
