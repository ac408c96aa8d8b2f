package dev.drover.format.report;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.report.AssessmentReport.ResourceInstanceTotals;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the complete status like {@code crm_mon --output-as=xml --inactive}, for monitoring that
 * was written for Pacemaker. Secrets are masked.
 */
public final class MonitoringStatusXml {
  /** The format of {@code ctime}, which exporters parse. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US).withZone(ZoneOffset.UTC);

  /** The status of {@code crm_mon} if it cannot reach the cluster. */
  private static final int NOT_CONNECTED = 102;

  private static final String REQUEST = "drover status --output-as=xml";

  /** Attributes that other parts of the status show. */
  private static final Set<String> HIDDEN_ATTRIBUTES = Set.of("shutdown", "terminate", "standby");

  private final ClusterStatusData data;
  private final ClusterAssessment assessment;
  private final ClusterState state;
  private final Secrets secrets;

  private MonitoringStatusXml(ClusterStatusData data, ClusterState state, Secrets secrets) {
    this.data = data;
    this.assessment = data.assessment();
    this.state = state;
    this.secrets = secrets;
  }

  /**
   * Writes a status.
   *
   * @param state the state that the data describe
   */
  public static String of(ClusterStatusData data, ClusterState state, Secrets secrets) {
    return new MonitoringStatusXml(data, state, secrets).write();
  }

  /** Writes that there is no status, and why. */
  public static String ofError(String cause) {
    return PacemakerStatusXml.writeError(REQUEST, NOT_CONNECTED, "Not connected", cause);
  }

  /** Returns whether a status has this format. */
  public static boolean isFormatOf(String status) {
    return status.startsWith("<" + PacemakerStatusXml.ROOT + " ");
  }

  static String time(Instant time) {
    return TIME.format(time);
  }

  private String write() {
    PacemakerStatusXml basics = new PacemakerStatusXml(assessment, state.status(), data.leader());
    OperationHistoryXml history = new OperationHistoryXml(state, assessment, secrets);
    Stream<XmlElement> sectionsUnlessEmpty =
        Stream.of(
                nodeAttributes(),
                history.nodeHistory(),
                history.failures(),
                fencingHistory(),
                tickets(),
                bans())
            .filter(section -> !section.children().isEmpty());
    return PacemakerStatusXml.write(
        REQUEST,
        Stream.concat(
                Stream.of(summary(basics), basics.nodes(), basics.resources()), sectionsUnlessEmpty)
            .toList());
  }

  private XmlElement summary(PacemakerStatusXml basics) {
    XmlElement summary = XmlElement.of("summary");
    summary.add("stack").with("type", "drover");
    summary.add(basics.leader());
    summary.add("last_update").with("time", time(data.updated()));
    summary
        .add("last_change")
        .with("time", time(Objects.requireNonNullElse(data.changed(), Instant.EPOCH)))
        .with("user", Objects.requireNonNullElse(data.changedBy(), ""))
        .with("client", "drover")
        .with("origin", "");
    summary.add("nodes_configured").with("number", assessment.nodes().size());
    ResourceInstanceTotals totals = ResourceInstanceTotals.of(assessment);
    summary
        .add("resources_configured")
        .with("number", totals.all())
        .with("disabled", totals.disabled())
        .with("blocked", totals.blocked());
    summary
        .add("cluster_options")
        .with("stonith-enabled", ValueParser.isTrue(option("fencing-enabled")))
        .with("symmetric-cluster", ValueParser.isTrue(option("symmetric-cluster")))
        .with("no-quorum-policy", option("no-quorum-policy").replace("fence", "suicide"))
        .with("maintenance-mode", assessment.management() == ManagementMode.MAINTENANCE)
        .with("stop-all-resources", ValueParser.isTrue(option("stop-all-resources")))
        .with("stonith-timeout-ms", DurationParser.parseMillisOrZero(option("fencing-timeout")))
        .with(
            "priority-fencing-delay-ms",
            DurationParser.parseMillisOrZero(option("priority-fencing-delay")));
    return summary;
  }

  private String option(String name) {
    String value = unconditionalValues(state.configuration().options()).get(name);
    return value != null
        ? value
        : OptionCatalogue.load()
            .find(name, OptionScope.CLUSTER)
            .map(option -> option.defaultValue())
            .orElse("");
  }

  /** Returns the values that always apply. */
  static Map<String, String> unconditionalValues(List<SettingSet> sets) {
    return SettingSet.combine(sets.stream().filter(set -> set.condition() == null).toList());
  }

  private XmlElement nodeAttributes() {
    Map<String, Map<String, String>> byNode = new TreeMap<>();
    for (NodeConfig node : state.configuration().nodes()) {
      byNode.put(node.name(), new TreeMap<>(unconditionalValues(node.attributes())));
    }
    for (NodeState node : state.status().nodes()) {
      byNode.computeIfAbsent(node.name(), name -> new TreeMap<>()).putAll(node.attributes());
    }
    XmlElement list = XmlElement.of("node_attributes");
    for (NodeAssessment node : assessment.nodes()) {
      XmlElement element = XmlElement.of("node").with("name", node.name());
      byNode
          .getOrDefault(node.name(), Map.of())
          .forEach((name, value) -> {
            if (isShown(name)) {
              String masked = secrets.maskText(Secrets.maskValue(name, value));
              element.add("attribute").with("name", name).with("value", masked);
            }
          });
      if (node.online() && !element.children().isEmpty()) {
        list.add(element);
      }
    }
    return list;
  }

  private static boolean isShown(String attribute) {
    return !attribute.startsWith("#")
        && !HIDDEN_ATTRIBUTES.contains(attribute)
        && !FailCount.isAttribute(attribute);
  }

  private XmlElement fencingHistory() {
    XmlElement list = XmlElement.of("fence_history");
    for (FencingReportEntry entry : data.fencingHistory()) {
      boolean isPending = entry.state() == FencingReportEntry.State.PENDING;
      String status =
          switch (entry.state()) {
            case PENDING -> "pending";
            case SUCCESSFUL -> "success";
            case FAILED -> "failed";
          };
      // The latest comes first.
      list.children()
          .add(
              0,
              XmlElement.of("fence_event")
                  .with("action", entry.action())
                  .with("target", entry.target())
                  .with("client", "drover")
                  .with("origin", entry.requestedBy())
                  .with("status", status)
                  .with(
                      "exit-reason",
                      entry.detail().isEmpty() ? null : secrets.maskText(entry.detail()))
                  .with("completed", isPending ? null : AssessmentReport.date(entry.at())));
    }
    return list;
  }

  private XmlElement tickets() {
    Map<String, TicketState> tickets = new TreeMap<>();
    for (TicketConstraint need : state.configuration().tickets()) {
      tickets.put(need.ticket(), new TicketState(need.ticket(), false, false, -1, Map.of()));
    }
    state.status().tickets().forEach(ticket -> tickets.put(ticket.id(), ticket));
    XmlElement list = XmlElement.of("tickets");
    for (TicketState ticket : tickets.values()) {
      list.add("ticket")
          .with("id", ticket.id())
          .with("status", ticket.granted() ? "granted" : "revoked")
          .with("standby", ticket.standby())
          .with(
              "last-granted",
              ticket.lastGranted() < 0 ? null : time(Instant.ofEpochSecond(ticket.lastGranted())));
    }
    return list;
  }

  /** Lists the locations with a negative score that name one resource and one node. */
  private XmlElement bans() {
    XmlElement list = XmlElement.of("bans");
    for (LocationConstraint location : state.configuration().locations()) {
      Score score = location.score();
      String node = location.node();
      if (location.resource() != null
          && node != null
          && assessment.findNode(node).isPresent()
          && score != null
          && score.compareTo(Score.ZERO) < 0) {
        boolean isForPromoted = location.role() == Role.PROMOTED;
        list.add("ban")
            .with("id", location.id())
            .with("resource", location.resource())
            .with("node", node)
            .with("weight", score.value())
            .with("promoted-only", isForPromoted)
            .with("master_only", isForPromoted);
      }
    }
    return list;
  }
}
