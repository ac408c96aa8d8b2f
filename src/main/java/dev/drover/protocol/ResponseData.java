package dev.drover.protocol;

import dev.drover.format.report.ChangeSummary;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.StoredName;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.NodeChangeKind;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.status.Autostarts;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.state.ConfigurationOverride;
import dev.drover.transport.peer.NodeList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a response that programs read; the text of a response is for people. Operators
 * receive it unmasked, so it contains no secrets, except in the texts of events.
 *
 * @param configuration describes the configuration that the text shows
 * @param preview what a change would cause; null if that is unknown
 * @param change the change that was committed
 * @param isUnknownCommand whether the leader does not know the verb
 * @param nodes the nodes of the cluster, which clients follow; null if site files list them
 * @param release the version of the daemon that reports its condition
 * @param disabledUnit the unit of that daemon, if systemd would not start it at boot
 * @param unloadableRules why that daemon cannot load the cluster's rules, for people
 * @param events the requested events, the oldest first
 * @param valuesByNode the values of an attribute, for the checks of a node
 * @param autostarts what a machine starts without the cluster
 */
public record ResponseData(
    @Nullable ConfigurationState configuration,
    @Nullable ChangePreview preview,
    @Nullable CommittedChange change,
    @StoredName("unknownCommand") boolean isUnknownCommand,
    @Nullable NodeList nodes,
    @Nullable String release,
    @Nullable String disabledUnit,
    @Nullable String unloadableRules,
    @Nullable List<ReportedEvent> events,
    @Nullable Map<String, String> valuesByNode,
    @Nullable Autostarts autostarts) {

  /** Creates the data of a response that is about the configuration or the nodes. */
  public ResponseData(
      @Nullable ConfigurationState configuration,
      @Nullable ChangePreview preview,
      @Nullable CommittedChange change,
      boolean isUnknownCommand,
      @Nullable NodeList nodes) {
    this(
        configuration,
        preview,
        change,
        isUnknownCommand,
        nodes,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Creates the data with which a daemon reports its condition. */
  public static ResponseData ofDaemon(
      @Nullable String release, @Nullable String disabledUnit, @Nullable String unloadableRules) {
    return new ResponseData(
        null, null, null, false, null, release, disabledUnit, unloadableRules, null, null, null);
  }

  public static ResponseData ofEvents(List<ReportedEvent> events) {
    return new ResponseData(null, null, null, false, null, null, null, null, events, null, null);
  }

  public static ResponseData ofValuesByNode(Map<String, String> values) {
    return new ResponseData(null, null, null, false, null, null, null, null, null, values, null);
  }

  static ResponseData ofAutostarts(Autostarts autostarts) {
    return new ResponseData(
        null, null, null, false, null, null, null, null, null, null, autostarts);
  }

  /** Returns the data with a list of nodes. */
  public ResponseData withNodes(NodeList list) {
    return new ResponseData(
        configuration,
        preview,
        change,
        isUnknownCommand,
        list,
        release,
        disabledUnit,
        unloadableRules,
        events,
        valuesByNode,
        autostarts);
  }

  /** The data of a response that has none. */
  public static final ResponseData EMPTY = new ResponseData(null, null, null, false, null);

  public static final ResponseData UNKNOWN_COMMAND = new ResponseData(null, null, null, true, null);

  /**
   * Describes a shown configuration.
   *
   * @param index the log index of its last change
   * @param commentLength the length of the comment on overrides that follows the file in the text
   * @param overrides the overridden settings, without their values
   * @param statedStops the stops in the file that another file may drop; null from a leader before
   *     protocol version 8
   */
  public record ConfigurationState(
      long index,
      int commentLength,
      List<ConfigurationOverride> overrides,
      @Nullable List<ConfigurationOverride> statedStops) {
    public ConfigurationState(
        long index, int commentLength, List<ConfigurationOverride> overrides) {
      this(index, commentLength, overrides, null);
    }

    /** Creates a successful response with this data. */
    public CommandResponse toResponse(String text) {
      return CommandResponse.ok(text).withData(new ResponseData(this, null, null, false, null));
    }
  }

  /**
   * Describes what a change would cause.
   *
   * @param hasActions whether any resource or node would change; a blocked start does not count
   * @param disturbed the resources that would stop, restart, move or be demoted, and the nodes that
   *     would be fenced
   * @param warnings for people
   * @param defeated the overdue handovers, and the requests that the change makes and a hold
   *     prevents; without a change, all such requests
   * @param forecast null unless the response is the forecast of a change
   */
  public record ChangePreview(
      boolean hasActions,
      List<String> disturbed,
      List<String> warnings,
      List<DefeatedRequest> defeated,
      @Nullable ForecastSummary forecast) {

    public ChangePreview(boolean hasActions, List<String> disturbed, List<String> warnings) {
      this(hasActions, disturbed, warnings, List.of(), null);
    }

    /** Returns the preview of a decision, with further warnings. */
    public static ChangePreview of(Decision decision, List<String> otherWarnings) {
      return of(
          ChangeSummary.of(decision),
          Stream.concat(ChangeReport.warnings(decision), otherWarnings.stream()).toList());
    }

    /** Returns the preview of some changes. */
    public static ChangePreview of(List<PlannedChange> changes, List<String> warnings) {
      return new ChangePreview(
          !changes.stream().allMatch(ChangePreview::isBlockedStart),
          changes.stream().flatMap(ChangePreview::disturbedBy).distinct().toList(),
          warnings);
    }

    private static boolean isBlockedStart(PlannedChange change) {
      return change instanceof ResourceChange resource
          && resource.blocked()
          && resource.kind() == ResourceChangeKind.START;
    }

    private static Stream<String> disturbedBy(PlannedChange change) {
      if (change instanceof ResourceChange resource) {
        return switch (resource.kind()) {
          case START, RELOAD, PROMOTE -> Stream.empty();
          case STOP, MOVE, MIGRATE, RECOVER, RESTART, DEMOTE, REPROMOTE ->
              Stream.of(resource.resource());
        };
      }
      return change instanceof NodeChange node && node.kind() == NodeChangeKind.FENCE
          ? Stream.of(node.node())
          : Stream.empty();
    }

    /** Creates a successful response with this data. */
    public CommandResponse toResponse(String text) {
      return CommandResponse.ok(text).withData(new ResponseData(null, this, null, false, null));
    }
  }

  /**
   * Describes a committed change.
   *
   * @param index its log index
   * @param explanation why it does not have the expected effect; empty if it has
   */
  public record CommittedChange(long index, String explanation) {
    /** Creates the response, whose text is the index and the explanation on the following lines. */
    public CommandResponse toResponse() {
      return CommandResponse.ok(
              explanation.isEmpty() ? Long.toString(index) : index + "\n" + explanation)
          .withData(new ResponseData(null, null, this, false, null));
    }
  }
}
