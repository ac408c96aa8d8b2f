package dev.drover.format.report;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.Score;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes operations, fail counts and failures as the XML of {@code crm_mon} has them. */
final class OperationHistoryXml {
  private static final String THRESHOLD = "migration-threshold";

  /** The words of Pacemaker 2.1 for exit codes. */
  private static final Map<Integer, String> EXIT_TEXTS =
      Map.ofEntries(
          Map.entry(OcfExitCode.OK, "ok"),
          Map.entry(OcfExitCode.GENERIC_ERROR, "error"),
          Map.entry(OcfExitCode.INVALID_ARGUMENTS, "invalid parameter"),
          Map.entry(OcfExitCode.NOT_SUPPORTED, "unimplemented feature"),
          Map.entry(OcfExitCode.NO_PERMISSION, "insufficient privileges"),
          Map.entry(OcfExitCode.NOT_INSTALLED, "not installed"),
          Map.entry(OcfExitCode.NOT_CONFIGURED, "not configured"),
          Map.entry(OcfExitCode.NOT_RUNNING, "not running"),
          Map.entry(OcfExitCode.PROMOTED, "promoted"),
          Map.entry(OcfExitCode.FAILED_PROMOTED, "promoted (failed)"),
          Map.entry(OcfExitCode.DEGRADED, "OCF_DEGRADED"),
          Map.entry(OcfExitCode.DEGRADED_PROMOTED, "promoted (degraded)"));

  private final ClusterState state;
  private final ClusterAssessment assessment;
  private final Secrets secrets;

  /** The primitives of globally unique clones. */
  private final Set<String> uniqueResources;

  /** The migration threshold of each configured resource. */
  private final Map<String, Score> thresholds = new HashMap<>();

  OperationHistoryXml(ClusterState state, ClusterAssessment assessment, Secrets secrets) {
    this.state = state;
    this.assessment = assessment;
    this.secrets = secrets;
    this.uniqueResources =
        assessment
            .allResources()
            .filter(ResourceAssessment::unique)
            .flatMap(ResourceAssessment::primitives)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
    String threshold =
        MonitoringStatusXml.unconditionalValues(state.configuration().resourceDefaults())
            .getOrDefault(THRESHOLD, "INFINITY");
    assessment
        .primitives()
        .filter(resource -> !resource.removed())
        .forEach(resource ->
            thresholds.put(resource.baseName(), Score.parse(threshold, Score.INFINITY)));
    state.configuration().resources().forEach(resource -> addThresholds(resource, threshold));
  }

  private void addThresholds(ResourceConfig resource, String inherited) {
    String threshold =
        MonitoringStatusXml.unconditionalValues(resource.meta()).getOrDefault(THRESHOLD, inherited);
    Score score = Score.parse(threshold, Score.INFINITY);
    thresholds.put(resource.id(), score.compareTo(Score.ZERO) < 0 ? Score.INFINITY : score);
    resource.members().forEach(member -> addThresholds(member, threshold));
  }

  XmlElement nodeHistory() {
    XmlElement list = XmlElement.of("node_history");
    for (NodeState node : reportingNodes()) {
      XmlElement element = XmlElement.of("node").with("name", node.name());
      Map<String, FailCount> failCounts = FailCount.read(node.attributes(), this::shownName);
      Map<String, List<OperationRecord>> operations = new LinkedHashMap<>();
      for (ResourceHistory history : node.history()) {
        operations
            .computeIfAbsent(shownName(history.resource()), name -> new ArrayList<>())
            .addAll(shownOperations(history));
      }
      failCounts.keySet().forEach(resource -> operations.putIfAbsent(resource, List.of()));
      operations.forEach((resource, shown) -> {
        FailCount failCount = failCounts.get(resource);
        if (!shown.isEmpty() || failCount != null) {
          XmlElement history = element.add(resourceHistory(resource, failCount));
          shown.forEach(operation -> history.add(operationHistory(operation)));
        }
      });
      if (!element.children().isEmpty()) {
        list.add(element);
      }
    }
    return list;
  }

  /** Returns a name without its number if it belongs to an instance of an anonymous clone. */
  private String shownName(String resource) {
    String baseName = InstanceName.primitiveOf(resource);
    return uniqueResources.contains(baseName) || !thresholds.containsKey(baseName)
        ? resource
        : baseName;
  }

  private List<NodeState> reportingNodes() {
    return state.status().nodes().stream()
        .filter(node -> assessment.findNode(node.name()).isPresent())
        .toList();
  }

  /** Omits notifications, and probes that found nothing. */
  private static List<OperationRecord> shownOperations(ResourceHistory history) {
    return history.operations().stream()
        .filter(operation -> operation.operation() != Task.NOTIFY)
        .filter(operation ->
            !operation.recordsProbe() || operation.exitCode() != OcfExitCode.NOT_RUNNING)
        .sorted(Comparator.comparingInt(OperationRecord::callId))
        .toList();
  }

  private XmlElement resourceHistory(String resource, @Nullable FailCount failCount) {
    Score threshold = thresholds.get(InstanceName.primitiveOf(resource));
    int count = failCount == null ? 0 : failCount.count().value();
    Long lastFailure = failCount == null ? null : failCount.lastFailure();
    // Exporters read both numbers as integers, so INFINITY is 1000000.
    return XmlElement.of("resource_history")
        .with("id", resource)
        .with("orphan", threshold == null)
        .with("migration-threshold", (threshold == null ? Score.INFINITY : threshold).value())
        .with("fail-count", count > 0 ? count : null)
        .with("last-failure", lastFailure == null ? null : time(lastFailure));
  }

  private static XmlElement operationHistory(OperationRecord operation) {
    return XmlElement.of("operation_history")
        .with("call", operation.callId())
        .with("task", operation.recordsProbe() ? "probe" : operation.operation())
        .with("rc", operation.exitCode())
        .with("rc_text", exitText(operation))
        .with("interval", operation.intervalMs() == 0 ? null : operation.intervalMs() + "ms")
        .with("last-rc-change", time(operation.lastChange()))
        .with("exec-time", duration(operation, "exec-time"))
        .with("queue-time", duration(operation, "queue-time"));
  }

  XmlElement failures() {
    XmlElement list = XmlElement.of("failures");
    for (NodeState node : reportingNodes()) {
      node.history().stream()
          .flatMap(history -> history.operations().stream())
          .filter(FailedOperation::isFailure)
          .forEach(operation -> list.add(failure(node.name(), operation)));
    }
    return list;
  }

  private XmlElement failure(String node, OperationRecord operation) {
    return XmlElement.of("failure")
        .with("op_key", operation.key())
        .with("node", node)
        .with("exitstatus", exitText(operation))
        .with("exitreason", secrets.maskText(operation.exitReason()))
        .with("exitcode", Math.max(0, operation.exitCode()))
        .with("call", operation.callId())
        .with("status", statusText(operation.status()))
        .with(
            "last-rc-change", AssessmentReport.date(Instant.ofEpochSecond(operation.lastChange())))
        .with("queued", millis(operation, "queue-time"))
        .with("exec", millis(operation, "exec-time"))
        .with("interval", operation.intervalMs())
        .with("task", operation.operation());
  }

  private static String statusText(int status) {
    return switch (status) {
      case OperationResult.DONE -> "complete";
      case OperationResult.TIMEOUT -> "Timed Out";
      case OperationResult.ERROR -> "Error";
      default -> FailedOperation.statusText(status);
    };
  }

  private static String exitText(OperationRecord operation) {
    return EXIT_TEXTS.getOrDefault(operation.exitCode(), "unknown");
  }

  private static @Nullable String duration(OperationRecord operation, String attribute) {
    return operation.attributes().containsKey(attribute)
        ? millis(operation, attribute) + "ms"
        : null;
  }

  private static long millis(OperationRecord operation, String attribute) {
    return Math.max(
        0, ValueParser.parseLong(operation.attributes().getOrDefault(attribute, "0"), 0));
  }

  private static @Nullable String time(long seconds) {
    return seconds > 0 ? MonitoringStatusXml.time(Instant.ofEpochSecond(seconds)) : null;
  }
}
