package dev.drover.protocol;

import static dev.drover.protocol.CommandArguments.NONE;

import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.StoredName;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.PolicyRevision;
import dev.drover.transport.peer.NodeList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that an operator sends to a cluster. It travels as a verb and named texts, which all
 * supported members understand; only the records here know those names.
 */
public sealed interface OperatorRequest {
  /** A request as it is sent. */
  record Encoded(String verb, CommandArguments arguments) {}

  /**
   * Encodes the request with a verb that every supported leader knows. A record without a {@link
   * Verb} overrides this, and has a method {@code read}.
   */
  default Encoded encode() {
    return new Encoded(verbOf(getClass()), ArgumentBinding.write(this));
  }

  /** Whether the request can change the cluster. */
  default boolean changesCluster() {
    return this instanceof Change
        || (this instanceof ChangeLocation move && !move.isSimulation())
        || (this instanceof BeginSwitchover switchover && !switchover.isSimulation())
        || (this instanceof BeginRestart restart && !restart.isSimulation());
  }

  /** Marks the requests that are never only questions. */
  interface Change {}

  /** Returns the {@link Verb} of a request. */
  static String verbOf(Class<? extends OperatorRequest> type) {
    return type.getAnnotation(Verb.class).value();
  }

  /**
   * Shows the cluster's status.
   *
   * @param isFull whether to show all details, such as failures and every worker node
   * @param showsOnlyProblems whether to show only what is wrong, and to reject the command if that
   *     is anything
   * @param part the only part of the text to show; null for all
   * @param isXml whether to answer with the XML of {@code crm_mon}, which is always complete
   * @param addsReadiness whether the readiness follows the problems if only they are shown
   */
  record ShowStatus(
      boolean isJson,
      boolean isFull,
      boolean showsOnlyProblems,
      @Nullable Part part,
      boolean isXml,
      boolean addsReadiness)
      implements OperatorRequest {
    public static final String VERB = "status";

    public static final ShowStatus XML = new ShowStatus(false, false, false, null, true, false);

    /** Creates a request for text or JSON. */
    public ShowStatus(
        boolean isJson, boolean isFull, boolean showsOnlyProblems, @Nullable Part part) {
      this(isJson, isFull, showsOnlyProblems, part, false, false);
    }

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("as", formatName())
              .withFlag("full", isFull)
              .withFlag("check", showsOnlyProblems)
              .withFlag("readiness", addsReadiness)
              .with("part", part));
    }

    private @Nullable String formatName() {
      if (isXml) {
        return "xml";
      }
      return isJson ? "json" : null;
    }

    /** Creates a request for the complete status. */
    public static ShowStatus full(boolean isJson) {
      return new ShowStatus(isJson, true, false, null);
    }

    public static ShowStatus read(CommandArguments arguments) {
      String part = arguments.get("part");
      return new ShowStatus(
          "json".equals(arguments.get("as")),
          arguments.has("full"),
          arguments.has("check"),
          part == null ? null : Part.valueOf(part),
          "xml".equals(arguments.get("as")),
          arguments.has("readiness"));
    }
  }

  /**
   * Shows whether every service can fail over, and is rejected unless that is known to be so.
   *
   * @param examine whether the nodes run their examinations first
   */
  @Verb(ShowReadiness.VERB)
  record ShowReadiness(boolean examine) implements OperatorRequest {
    public static final String VERB = "readiness";
  }

  /**
   * Asks which running services a command would leave down. The text is empty if there are none.
   *
   * @param command a request that changes overrides, stops nodes, or fences one
   */
  record PredictOutages(Encoded command) implements OperatorRequest {
    public static final String VERB = "outage-plan";

    private static final String COMMAND = "command";

    @Override
    public Encoded encode() {
      return new Encoded(VERB, command.arguments().with(COMMAND, command.verb()));
    }

    public static PredictOutages read(CommandArguments arguments) {
      Map<String, String> others = new TreeMap<>(arguments.values());
      others.remove(COMMAND);
      return new PredictOutages(
          new Encoded(arguments.require(COMMAND), new CommandArguments(others)));
    }
  }

  /**
   * Shows the cluster's events.
   *
   * @param afterIndex the log index of the last event that the operator has seen; 0 for none
   * @param isMarked whether to mark problems
   * @param hasAuthors whether the author of a command follows the mark
   */
  record ShowEvents(long afterIndex, boolean isMarked, boolean hasAuthors)
      implements OperatorRequest {
    public static final String VERB = "events";

    public ShowEvents(long afterIndex, boolean isMarked) {
      this(afterIndex, isMarked, false);
    }

    @Override
    public Encoded encode() {
      var flags = NONE.withFlag("marked", isMarked).withFlag("authors", hasAuthors);
      return new Encoded(VERB, flags.with("after", afterIndex));
    }

    public static ShowEvents read(CommandArguments arguments) {
      String after = arguments.values().getOrDefault("after", "0");
      long index = after.matches("\\d{1,18}") ? Long.parseLong(after) : 0;
      return new ShowEvents(index, arguments.has("marked"), arguments.has("authors"));
    }
  }

  /**
   * Shows the configuration file that was applied last.
   *
   * @param isForDisplay whether the text is only printed; the response is the same
   */
  @Verb(ShowConfiguration.VERB)
  record ShowConfiguration(@StoredName("display") boolean isForDisplay) implements OperatorRequest {
    public static final String VERB = "config-show";

    public ShowConfiguration() {
      this(false);
    }
  }

  /** Shows the configuration as a cluster file without secrets. */
  @Verb(ShowMaskedConfiguration.VERB)
  record ShowMaskedConfiguration() implements OperatorRequest {
    public static final String VERB = "config-show-masked";
  }

  /** Shows the index of the configuration after all earlier changes are committed. */
  @Verb("config-index-confirmed")
  record ConfirmConfigurationIndex() implements OperatorRequest {}

  /** Shows the log index of the latest change of the configuration. */
  @Verb("config-index")
  record ShowConfigurationIndex() implements OperatorRequest {}

  /**
   * A configuration file that an operator sends.
   *
   * @param isForced whether to accept agents that no node has
   * @param isRestored whether the file comes from a backup, so that checks of new input do not
   *     apply
   * @param isWhole whether an operator applies this text, instead of a command that has edited the
   *     stored one
   */
  record ConfigurationFile(
      String name,
      String text,
      @StoredName("force") boolean isForced,
      @StoredName("restored") boolean isRestored,
      @StoredName("whole") boolean isWhole) {
    /** Creates the result of an edit, or the file of a backup. */
    public ConfigurationFile(String name, String text, boolean isForced, boolean isRestored) {
      this(name, text, isForced, isRestored, false);
    }

    /** Returns the same text as one that an operator applies. */
    public ConfigurationFile asWhole() {
      return new ConfigurationFile(name, text, isForced, isRestored, true);
    }
  }

  /**
   * Shows what a configuration file would change.
   *
   * @param overrideChanges the overrides that would be made or removed as well
   * @param isForAdministrators whether the preview precedes a change that needs the role {@code
   *     administer}, which a rejection then names
   * @param runsOwnChecks whether to wait for the checks of the cluster's policy, which take seconds
   */
  record PreviewConfiguration(
      ConfigurationFile file,
      List<ConfigurationOverride> overrideChanges,
      boolean isForAdministrators,
      boolean runsOwnChecks,
      ForecastScope scope)
      implements OperatorRequest {
    public static final String VERB = "config-plan";

    public static final String VERB_WITH_REMOVALS = "config-plan-without";

    public static final String FOR_ADMINISTRATORS = "for-administrators";

    public PreviewConfiguration(
        ConfigurationFile file,
        List<ConfigurationOverride> overrideChanges,
        boolean isForAdministrators,
        boolean runsOwnChecks) {
      this(file, overrideChanges, isForAdministrators, runsOwnChecks, ForecastScope.FULL);
    }

    /** Creates a request that runs the policy's checks only if one of them can block a change. */
    public PreviewConfiguration(
        ConfigurationFile file,
        List<ConfigurationOverride> overrideChanges,
        boolean isForAdministrators) {
      this(file, overrideChanges, isForAdministrators, false);
    }

    public PreviewConfiguration withScope(ForecastScope other) {
      return new PreviewConfiguration(
          file, overrideChanges, isForAdministrators, runsOwnChecks, other);
    }

    @Override
    public Encoded encode() {
      CommandArguments arguments =
          ArgumentBinding.write(file)
              .with("removed", writeRemovals(overrideChanges))
              .withFlag(FOR_ADMINISTRATORS, isForAdministrators)
              .withFlag("own-checks", runsOwnChecks)
              .with("forecast", scope.toArgument());
      List<ConfigurationOverride> added =
          overrideChanges.stream().filter(change -> change.value() != null).toList();
      for (int i = 0; i < added.size(); i++) {
        for (var each :
            new OverrideConfiguration(added.get(i)).encode().arguments().values().entrySet()) {
          arguments = arguments.with(i + "." + each.getKey(), each.getValue());
        }
      }
      return new Encoded(arguments.has("removed") ? VERB_WITH_REMOVALS : VERB, arguments);
    }

    public static PreviewConfiguration read(CommandArguments arguments) {
      List<ConfigurationOverride> changes = readRemovals(arguments, "removed");
      for (int i = 0; arguments.has(i + ".kind"); i++) {
        changes.add(
            OverrideConfiguration.read(arguments, i + ".")
                .withRole(readRole(arguments.get(i + ".role"))));
      }
      return new PreviewConfiguration(
          ArgumentBinding.read(ConfigurationFile.class, arguments),
          changes,
          arguments.has(FOR_ADMINISTRATORS),
          arguments.has("own-checks"),
          ForecastScope.read(arguments.get("forecast")));
    }
  }

  /**
   * Runs the checks of {@code cluster verify}. The preview in the response lists the warnings.
   *
   * @param suppressions as the command line gives them
   */
  record VerifyConfiguration(boolean isJson, List<String> suppressions) implements OperatorRequest {
    public static final String VERB = "config-verify";

    @Override
    public Encoded encode() {
      CommandArguments arguments = NONE.with("as", isJson ? "json" : null);
      for (int i = 0; i < suppressions.size(); i++) {
        arguments = arguments.with("suppress." + i, suppressions.get(i));
      }
      return new Encoded(VERB, arguments);
    }

    public static VerifyConfiguration read(CommandArguments arguments) {
      List<String> suppressions = new ArrayList<>();
      for (int i = 0; arguments.has("suppress." + i); i++) {
        suppressions.add(arguments.require("suppress." + i));
      }
      return new VerifyConfiguration("json".equals(arguments.get("as")), suppressions);
    }
  }

  /**
   * Applies a configuration file if the configuration has the expected index.
   *
   * @param removals of the overrides that end with it
   * @param statedStops the stops in the file that a later file may drop, without their values
   */
  record ApplyConfiguration(
      ConfigurationFile file,
      long expectedIndex,
      List<ConfigurationOverride> removals,
      List<ConfigurationOverride> statedStops)
      implements OperatorRequest, Change {
    public static final String VERB = "config-apply";

    public ApplyConfiguration(ConfigurationFile file, long expectedIndex) {
      this(file, expectedIndex, List.of(), List.of());
    }

    @Override
    public Encoded encode() {
      CommandArguments arguments = ArgumentBinding.write(file).with("expected", expectedIndex);
      return new Encoded(
          VERB,
          arguments
              .with("removed", writeRemovals(removals))
              .with("stated", writeRemovals(statedStops)));
    }

    public static ApplyConfiguration read(CommandArguments arguments) {
      return new ApplyConfiguration(
          ArgumentBinding.read(ConfigurationFile.class, arguments),
          arguments.expectedIndex(),
          readRemovals(arguments, "removed"),
          readRemovals(arguments, "stated"));
    }
  }

  /**
   * Makes an override, or removes it if it has no value.
   *
   * @param otherTargets get the same change, which needs the same role
   * @param expectedIndex the index that the configuration must have; -1 for any. Leaders before
   *     protocol version 8 ignore it.
   */
  record OverrideConfiguration(
      ConfigurationOverride override, List<String> otherTargets, long expectedIndex)
      implements OperatorRequest, Change {
    public static final String VERB = "amend";

    public OverrideConfiguration(ConfigurationOverride override) {
      this(override, List.of());
    }

    public OverrideConfiguration(ConfigurationOverride override, List<String> otherTargets) {
      this(override, otherTargets, -1);
    }

    /** Returns the change of each target. */
    public List<ConfigurationOverride> changes() {
      return Stream.concat(Stream.of(override), otherTargets.stream().map(override::withTarget))
          .toList();
    }

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("kind", sentName(override.kind()))
              .with("subject", override.target())
              .with("others", otherTargets.isEmpty() ? null : String.join("\n", otherTargets))
              .with("name", override.name())
              .with("value", override.value())
              .with("role", label(override.role()))
              .with("owner", override.owner())
              .with("expected", expectedIndex < 0 ? null : expectedIndex));
    }

    public static OverrideConfiguration read(CommandArguments arguments) {
      return new OverrideConfiguration(
          read(arguments, "").withOwner(arguments.get("owner")),
          arguments.lines("others"),
          arguments.expectedIndex());
    }

    private static ConfigurationOverride read(CommandArguments arguments, String prefix) {
      return new ConfigurationOverride(
          readKind(arguments.require(prefix + "kind")),
          arguments.values().getOrDefault(prefix + "subject", ""),
          arguments.require(prefix + "name"),
          arguments.get(prefix + "value"));
    }

    private static String sentName(Kind kind) {
      return kind == Kind.LOCATION ? "PLACE" : kind.name();
    }

    /** Returns the kind that arguments name, even if the others are invalid. */
    public static Optional<Kind> findKind(CommandArguments arguments) {
      return findKind(arguments.get("kind"));
    }

    private static Optional<Kind> findKind(@Nullable String name) {
      return Stream.of(Kind.values()).filter(kind -> sentName(kind).equals(name)).findFirst();
    }

    private static Kind readKind(String name) {
      return findKind(name)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "`%s`: expected one of CLUSTER_OPTION, NODE_ATTRIBUTE, PLACE, RESOURCE_OPTION"
                      .formatted(name)));
    }
  }

  /**
   * Moves or bans a resource, or clears its moves and bans.
   *
   * @param isSimulation whether to respond with the resulting actions, and change nothing
   */
  record ChangeLocation(LocationRequest request, boolean isSimulation) implements OperatorRequest {
    public static final String VERB = "locate";

    public static final String VERB_FOR_TIME = "amend-for";
    public static final String VERB_TO_CLEAR = "clear";

    private String verb() {
      boolean isClear = request.score() == null;
      if (isSimulation || request.role() != null || isClear == (request.node() != null)) {
        return VERB;
      }
      if (isClear) {
        return VERB_TO_CLEAR;
      }
      return request.duration() == null ? OverrideConfiguration.VERB : VERB_FOR_TIME;
    }

    @Override
    public Encoded encode() {
      if (verb().equals(VERB_TO_CLEAR)) {
        return new Encoded(VERB_TO_CLEAR, NONE.with("resource", request.resource()));
      }
      Duration duration = request.duration();
      return new Encoded(
          verb(),
          NONE.with("kind", OverrideConfiguration.sentName(Kind.LOCATION))
              .with("subject", request.resource())
              .with("name", request.node())
              .with("value", request.score())
              .with("role", label(request.role()))
              .with("for", duration == null ? null : duration.toMillis())
              .withFlag("simulate", isSimulation));
    }

    public static ChangeLocation read(CommandArguments arguments) {
      String value = arguments.get("value");

      String millis = arguments.get("for");

      if (millis != null && !millis.matches("[1-9]\\d{3,11}")) {
        throw new IllegalArgumentException(
            "the time `%s`: expected a number of milliseconds from 1000".formatted(millis));
      }
      return new ChangeLocation(
          new LocationRequest(
              arguments.require("subject"),
              arguments.get("name"),
              value == null ? null : Score.parse(value, Score.ZERO),
              readRole(arguments.get("role")),
              millis == null ? null : Duration.ofMillis(Long.parseLong(millis))),
          arguments.has("simulate"));
    }

    /** Reads the command that clears all moves and bans of a resource. */
    public static ChangeLocation readClear(CommandArguments arguments) {
      return new ChangeLocation(LocationRequest.toClear(arguments.require("resource")), false);
    }
  }

  /**
   * Begins a switchover, which the leader also ends. The response is a {@link SwitchoverReport}.
   *
   * @param node null for the node that the cluster would choose
   * @param timeout the time for the move and the watch
   * @param isSafe whether to reject it if another service would be down afterwards
   * @param watch how long the service must stay up; null to derive that from its monitors
   */
  record BeginSwitchover(
      String resource,
      @Nullable String node,
      Duration timeout,
      boolean isSafe,
      boolean isSimulation,
      @Nullable Duration watch)
      implements OperatorRequest {
    public static final String VERB = "switchover";

    public static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    public static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private static final Duration MIN_RETURN_TIMEOUT = Duration.ofMinutes(10);

    public BeginSwitchover {
      if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
        throw new IllegalArgumentException("expected a timeout from one second to one day");
      }
      if (watch != null && (watch.isNegative() || watch.compareTo(timeout) >= 0)) {
        throw new IllegalArgumentException("expected a timeout that is longer than the watch");
      }
    }

    /** Creates a request with the default watch. */
    public BeginSwitchover(
        String resource,
        @Nullable String node,
        Duration timeout,
        boolean isSafe,
        boolean isSimulation) {
      this(resource, node, timeout, isSafe, isSimulation, null);
    }

    /** Returns the further time that a failed switchover gets to return its service. */
    public static Duration timeoutOfReturn(Duration timeout) {
      return timeout.compareTo(MIN_RETURN_TIMEOUT) > 0 ? timeout : MIN_RETURN_TIMEOUT;
    }

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("resource", resource)
              .with("node", node)
              .with("timeout", timeout.toMillis())
              .with("watch", watch == null ? null : Long.toString(watch.toMillis()))
              .withFlag("safe", isSafe)
              .withFlag("simulate", isSimulation));
    }

    public static BeginSwitchover read(CommandArguments arguments) {
      return new BeginSwitchover(
          arguments.require("resource"),
          arguments.get("node"),
          Duration.ofMillis(arguments.requireNumber("timeout")),
          arguments.has("safe"),
          arguments.has("simulate"),
          arguments.has("watch") ? Duration.ofMillis(arguments.requireNumber("watch")) : null);
    }
  }

  /**
   * Begins the rolling restart of a promotable clone, which the leader also ends. The response is a
   * {@link RestartProgress}. A simulation runs the examinations, and responds with a preview, or
   * without one if all instances have to stop together.
   *
   * @param timeout the time for each stop, and for each return of an instance
   * @param isForced whether to begin although an instance is not expected to start again
   */
  record BeginRestart(String resource, Duration timeout, boolean isForced, boolean isSimulation)
      implements OperatorRequest {
    public static final String VERB = "restart";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("resource", resource)
              .with("timeout", timeout.toMillis())
              .withFlag("force", isForced)
              .withFlag("simulate", isSimulation));
    }

    public static BeginRestart read(CommandArguments arguments) {
      return new BeginRestart(
          arguments.require("resource"),
          Duration.ofMillis(arguments.requireNumber("timeout")),
          arguments.has("force"),
          arguments.has("simulate"));
    }
  }

  /** Asks how far a rolling restart has come. The response is a {@link RestartProgress}. */
  record ShowRestart(long id) implements OperatorRequest {
    public static final String VERB = "restart-show";

    @Override
    public Encoded encode() {
      return new Encoded(VERB, NONE.with("id", id));
    }

    public static ShowRestart read(CommandArguments arguments) {
      return new ShowRestart(arguments.requireNumber("id"));
    }
  }

  /** Asks how far a switchover has come. The response is a {@link SwitchoverProgress}. */
  record ShowSwitchover(SwitchoverId id) implements OperatorRequest {
    public static final String VERB = "switchover-show";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("resource", id.resource()).with("node", id.node()).with("end", id.endsAt()));
    }

    public static ShowSwitchover read(CommandArguments arguments) {
      return new ShowSwitchover(
          new SwitchoverId(
              arguments.require("resource"),
              arguments.require("node"),
              arguments.requireNumber("end")));
    }
  }

  /**
   * Forgets the failures and the history of a resource, so that it is probed again.
   *
   * @param node the only node on which to do so; null for all nodes
   */
  @Verb("cleanup")
  record CleanUpResource(String resource, @Nullable String node)
      implements OperatorRequest, Change {}

  /** Exports the replicated state with all nodes, for a migration from or to Pacemaker. */
  @Verb("migration-state")
  record ExportMigrationState() implements OperatorRequest {}

  /**
   * Ends the maintenance of a migration from Pacemaker.
   *
   * @param isForced whether resources may be started, stopped or moved
   * @param isSimulation whether to check and show the result, and change nothing
   */
  @Verb("migration-finish")
  record FinishMigration(
      @StoredName("force") boolean isForced, @StoredName("simulate") boolean isSimulation)
      implements OperatorRequest, Change {

    /** The exit code while operations are pending, after which the command may be repeated. */
    public static final int BUSY = ClusterMessage.CommandResponse.TIMED_OUT;
  }

  /**
   * Ends the present waits that rules have concluded for a resource.
   *
   * @param isDoubleSigningAccepted whether the wait of a handover ends too
   * @param node the only node for which a signer's wait may end; null for any
   */
  @Verb("skip-wait")
  record SkipWaits(
      String resource,
      @StoredName("accept-double-signing") boolean isDoubleSigningAccepted,
      @Nullable String node)
      implements OperatorRequest, Change {}

  /** Lets a database be promoted with the data of a node, and with no other. */
  @Verb("accept-data")
  record AcceptData(String resource, String node) implements OperatorRequest, Change {}

  /** Ends a primary's wait for a standby. */
  @Verb("continue-alone")
  record ContinueAlone(String resource) implements OperatorRequest, Change {}

  /**
   * Confirms that a node is off.
   *
   * @param isLossAccepted whether changes may be lost that only that node knows
   * @param isForced whether to believe the operator although the node's machine answers
   */
  @Verb(ConfirmPoweredOff.VERB)
  record ConfirmPoweredOff(
      String node,
      @StoredName("lose") boolean isLossAccepted,
      @StoredName("force") boolean isForced)
      implements OperatorRequest, Change {
    public static final String VERB = "fence-confirm";
  }

  /** Lets the only member continue from the readable part of its damaged log. */
  @Verb(SalvageLog.VERB)
  record SalvageLog() implements OperatorRequest, Change {
    public static final String VERB = "log-salvage";
  }

  /**
   * Stops the daemons of nodes.
   *
   * @param nodes their names; ignored if all nodes are to stop
   * @param isForced whether the other nodes may lose their quorum
   */
  record StopNodes(List<String> nodes, boolean isAll, boolean isForced)
      implements OperatorRequest, Change {
    public static final String VERB = "node-stop";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("nodes", isAll ? null : String.join(" ", nodes))
              .withFlag("all", isAll)
              .withFlag("force", isForced));
    }

    public static StopNodes read(CommandArguments arguments) {
      boolean isAll = arguments.has("all");
      return new StopNodes(
          isAll ? List.of() : List.of(arguments.require("nodes").split(" ")),
          isAll,
          arguments.has("force"));
    }
  }

  /**
   * Sets a transient attribute of a node.
   *
   * @param value null removes the attribute
   * @param dampening how long to wait for further changes of the attribute
   */
  record SetAttribute(String node, String name, @Nullable String value, Duration dampening)
      implements OperatorRequest, Change {
    public static final String VERB = "attribute-set";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("node", node)
              .with("name", name)
              .with("value", value)
              .with("dampening", dampening.toMillis()));
    }

    public static SetAttribute read(CommandArguments arguments) {
      return new SetAttribute(
          arguments.require("node"),
          arguments.require("name"),
          arguments.get("value"),
          readDampening(arguments.get("dampening")));
    }

    /**
     * Reads a dampening time.
     *
     * @throws IllegalArgumentException if it is not a number of milliseconds
     */
    public static Duration readDampening(@Nullable String dampening) {
      String millis = dampening == null ? "0" : dampening;
      if (!millis.matches("\\d{1,9}")) {
        throw new IllegalArgumentException(
            "the dampening `" + millis + "`: expected a number of milliseconds");
      }
      return Duration.ofMillis(Long.parseLong(millis));
    }
  }

  /** Shows all attributes of a node. */
  @Verb(ShowAttributes.VERB)
  record ShowAttributes(String node) implements OperatorRequest {
    public static final String VERB = "attribute-show";
  }

  /** Shows all attributes of a node as JSON, without secrets. */
  @Verb("attribute-list")
  record ListAttributes(String node) implements OperatorRequest {}

  /** Lists the agents of all nodes. */
  @Verb("agent-list")
  record ListAgents() implements OperatorRequest {}

  /** Shows the metadata of an agent, as it prints them. */
  @Verb("agent-metadata")
  record ShowAgentMetadata(String agent) implements OperatorRequest {}

  /**
   * A change that the leader rejects if its forecast is outdated.
   *
   * @param basis from the {@link ForecastSummary}
   */
  record ConditionalChange(Encoded change, String basis) implements OperatorRequest, Change {
    public static final String BASIS = "forecast-basis";

    @Override
    public Encoded encode() {
      return new Encoded(change.verb(), change.arguments().with(BASIS, basis));
    }
  }

  /** Shows what a {@link SetTicket} would change. */
  @Verb("ticket-plan")
  record PreviewTicket(String ticket, String state) implements OperatorRequest {}

  /**
   * Changes the state of a ticket.
   *
   * @param state {@code granted}, {@code revoked} or {@code standby}
   */
  @Verb("ticket-set")
  record SetTicket(String ticket, String state) implements OperatorRequest, Change {

    private static final List<String> STATES = List.of("granted", "revoked", "standby");

    public SetTicket {
      if (!STATES.contains(state)) {
        throw new IllegalArgumentException(
            "`%s`: expected one of %s".formatted(state, String.join(", ", STATES)));
      }
    }
  }

  /**
   * Replaces the cluster's rules.
   *
   * @param files text by path; empty for the built-in rules
   * @param skipsMissingMembers whether unreachable members need not compile the rules first
   * @param message the reason for the change; null if there is none
   */
  record ApplyRules(
      Map<String, String> files,
      long expectedIndex,
      boolean skipsMissingMembers,
      @Nullable String message)
      implements OperatorRequest, Change {
    public static final String VERB = "policy-apply";

    /** A leader of 0.7.0 does not know this verb. It would take a message for a file. */
    public static final String VERB_WITH_MESSAGE = "policy-apply-with-message";

    public ApplyRules {
      PolicyRevision.checkMessage(message);
    }

    /** Creates a request without a message. */
    public ApplyRules(Map<String, String> files, long expectedIndex, boolean skipsMissingMembers) {
      this(files, expectedIndex, skipsMissingMembers, null);
    }

    @Override
    public Encoded encode() {
      return new Encoded(
          message == null ? VERB : VERB_WITH_MESSAGE,
          new CommandArguments(files)
              .with("expected", expectedIndex)
              .withFlag("skip-missing", skipsMissingMembers)
              .with("message", message));
    }

    public static ApplyRules read(CommandArguments arguments) {
      Map<String, String> files = new TreeMap<>(arguments.values());
      files.remove("expected");
      boolean skipsMissingMembers = files.remove("skip-missing") != null;
      String message = files.remove("message");
      return new ApplyRules(files, arguments.expectedIndex(), skipsMissingMembers, message);
    }
  }

  /**
   * Asks whether all members can use the rules of a backup. A leader of 0.7.0 does not know this.
   *
   * @param files text by path; empty for the built-in rules
   */
  record CheckStoredRules(Map<String, String> files) implements OperatorRequest {
    public static final String VERB = "policy-check-stored";

    @Override
    public Encoded encode() {
      return new Encoded(VERB, new CommandArguments(files));
    }

    public static CheckStoredRules read(CommandArguments arguments) {
      return new CheckStoredRules(arguments.values());
    }
  }

  /**
   * Makes a change with the rules of a backup or an earlier revision, which are checked as stored
   * rules, not as new ones.
   */
  record RestoreRules(ApplyRules change) implements OperatorRequest, Change {
    public static final String VERB = "policy-restore";

    @Override
    public Encoded encode() {
      return new Encoded(VERB, change.encode().arguments());
    }

    public static RestoreRules read(CommandArguments arguments) {
      return new RestoreRules(ApplyRules.read(arguments));
    }
  }

  /** Adds a revision of a backup to the history of the policy, and keeps the rules. */
  record RestoreRevision(PolicyRevision revision) implements OperatorRequest, Change {
    public static final String VERB = "policy-restore-revision";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          new CommandArguments(revision.files())
              .with("author", revision.author())
              .with("time", revision.time())
              .with("message", revision.message()));
    }

    public static RestoreRevision read(CommandArguments arguments) {
      Map<String, String> files = new TreeMap<>(arguments.values());
      String author = files.remove("author");
      Long time = files.remove("time") == null ? null : arguments.requireNumber("time");
      String message = files.remove("message");
      PolicyRevision.checkLine("author", author);
      PolicyRevision.checkMessage(message);
      return new RestoreRevision(new PolicyRevision(files, author, time, message));
    }
  }

  /**
   * Shows the decisions that other rules would change.
   *
   * @param files text by path; empty for the built-in rules
   * @param isForced whether the operator accepts that services stop
   * @param isStored whether the rules are those of an earlier revision
   */
  record PreviewRules(Map<String, String> files, boolean isForced, boolean isStored)
      implements OperatorRequest {
    public static final String VERB = "policy-plan";

    /** A leader of 0.7.0 does not know this verb. */
    public static final String VERB_FOR_STORED = "policy-plan-stored";

    /** Creates a request for new rules. */
    public PreviewRules(Map<String, String> files, boolean isForced) {
      this(files, isForced, false);
    }

    @Override
    public Encoded encode() {
      return new Encoded(
          isStored ? VERB_FOR_STORED : VERB,
          new CommandArguments(files).withFlag("force", isForced).withFlag("stored", isStored));
    }

    public static PreviewRules read(CommandArguments arguments) {
      Map<String, String> files = new TreeMap<>(arguments.values());
      boolean isForced = files.remove("force") != null;
      boolean isStored = files.remove("stored") != null;
      return new PreviewRules(files, isForced, isStored);
    }
  }

  /** Explains why a resource or node is as it is. */
  record ExplainSubject(String subject, ReportForm form) implements OperatorRequest {
    public static final String VERB = "why";

    @Override
    public Encoded encode() {
      String name =
          switch (form) {
            case BRIEF_TEXT -> "brief";
            case TEXT -> null;
            case JSON -> "json";
          };
      return new Encoded(VERB, NONE.with("subject", subject).with("as", name));
    }

    public static ExplainSubject read(CommandArguments arguments) {
      ReportForm form =
          switch (String.valueOf(arguments.get("as"))) {
            case "brief" -> ReportForm.BRIEF_TEXT;
            case "json" -> ReportForm.JSON;
            default -> ReportForm.TEXT;
          };
      return new ExplainSubject(arguments.require("subject"), form);
    }
  }

  /** Shows the last lines in the journal of the failed units that explain a resource or node. */
  @Verb(ShowJournal.VERB)
  record ShowJournal(String subject) implements OperatorRequest {
    public static final String VERB = "why-journal";
  }

  /** Lists the decisions that the receiving member has recorded since a time. */
  record ListRecordings(String member, Instant since) implements OperatorRequest {
    public static final String VERB = "recording-list";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("member", member)
              .with("since", since.isBefore(Instant.EPOCH) ? 0 : since.toEpochMilli()));
    }

    public static ListRecordings read(CommandArguments arguments) {
      return new ListRecordings(
          arguments.require("member"), Instant.ofEpochMilli(arguments.requireNumber("since")));
    }
  }

  /** Fetches the {@link ClusterActivity} that the receiving member knows. */
  @Verb(ShowActivity.VERB)
  record ShowActivity() implements OperatorRequest {
    public static final String VERB = "activity-show";
  }

  /** Fetches a recording of the receiving member. */
  record ShowRecording(String member, long number, boolean isMasked) implements OperatorRequest {
    public static final String VERB = "recording-show";
    public static final String MASKED_VERB = "recording-show-masked";

    @Override
    public Encoded encode() {
      return new Encoded(
          isMasked ? MASKED_VERB : VERB, NONE.with("member", member).with("number", number));
    }

    /** Reads the arguments; only the verb tells whether secrets are masked. */
    public static ShowRecording read(CommandArguments arguments) {
      return new ShowRecording(
          arguments.require("member"), arguments.requireNumber("number"), false);
    }
  }

  /** Fetches a version of the rules that recordings of the receiving member refer to. */
  @Verb(ShowRecordedRules.VERB)
  record ShowRecordedRules(String member, String version) implements OperatorRequest {
    public static final String VERB = "recording-rules";
  }

  /**
   * Begins to add, remove or replace a node. If that is in progress or done, nothing changes. The
   * response is that of {@link ShowNodes}.
   *
   * @param leaving the node to remove; null to only add one
   * @param arriving the node to add; null to only remove one
   * @param isForced whether to accept a node that cannot be fenced, and a lone member with a
   *     witness
   * @param skipsOffline whether other nodes may be unreachable
   */
  record ChangeNodes(
      @Nullable String leaving,
      NodeList.@Nullable NewNode arriving,
      boolean isForced,
      boolean skipsOffline)
      implements OperatorRequest, Change {
    public static final String VERB = "nodes-change";

    @Override
    public Encoded encode() {
      return new Encoded(
          VERB,
          NONE.with("leaving", leaving)
              .with(
                  "arriving",
                  arriving == null
                      ? null
                      : new String(MessageCodec.toJson(arriving), StandardCharsets.UTF_8))
              .withFlag("force", isForced)
              .withFlag("skip-offline", skipsOffline));
    }

    public static ChangeNodes read(CommandArguments arguments) {
      String leaving = arguments.get("leaving");
      String arriving = leaving == null ? arguments.require("arriving") : arguments.get("arriving");
      try {
        return new ChangeNodes(
            leaving,
            arriving == null
                ? null
                : MessageCodec.fromJson(
                    arriving.getBytes(StandardCharsets.UTF_8), NodeList.NewNode.class),
            arguments.has("force"),
            arguments.has("skip-offline"));
      } catch (IOException invalid) {
        throw new IllegalArgumentException(
            "the argument `arriving`: expected a node with its addresses", invalid);
      }
    }
  }

  /** Cancels the change of nodes that is in progress. A node that is being added is removed. */
  @Verb("nodes-cancel")
  record CancelNodeChange(@StoredName("force") boolean isForced)
      implements OperatorRequest, Change {}

  /** Returns the list of nodes as data. The text says what a change in progress waits for. */
  @Verb("nodes-show")
  record ShowNodes() implements OperatorRequest {}

  /** Shows the present state with the rules in use, for a simulation. */
  @Verb("state-show")
  record ShowState() implements OperatorRequest {}

  /** Exports what a backup contains. */
  @Verb("state-export")
  record ExportState() implements OperatorRequest {}

  /** Has a node fenced; if forced, even if the others lose quorum. */
  @Verb("fence-node")
  record FenceNode(String node, @StoredName("force") boolean isForced)
      implements OperatorRequest, Change {}

  /** Asks for the result of {@link FenceNode}, which is unavailable until there is one. */
  @Verb("fence-result")
  record ShowFencingResult(String node) implements OperatorRequest {}

  /** Asks a fencing device whether it works, from the member that receives the request. */
  @Verb(TestDevice.VERB)
  record TestDevice(String device) implements OperatorRequest {
    public static final String VERB = "fence-test";
  }

  /**
   * Runs the configured health checks of a resource once. The response is a batch of trials.
   *
   * @param check null for all checks
   * @param node null for each node on which the resource runs
   */
  @Verb("checks-run")
  record RunChecks(String resource, @Nullable String check, @Nullable String node)
      implements OperatorRequest {}

  /** Runs the health checks once that a configuration file would add or change. */
  @Verb("checks-try")
  record TryChangedChecks(String name, String text) implements OperatorRequest {}

  /** Returns a line for each removed override: its kind, target and name. */
  private static @Nullable String writeRemovals(List<ConfigurationOverride> changes) {
    List<String> lines = new ArrayList<>();
    for (ConfigurationOverride change : changes) {
      if (change.value() == null) {
        String kind = OverrideConfiguration.sentName(change.kind());
        lines.add(String.join("\t", kind, change.target(), change.name()));
      }
    }
    return lines.isEmpty() ? null : String.join("\n", lines);
  }

  private static List<ConfigurationOverride> readRemovals(CommandArguments arguments, String name) {
    List<ConfigurationOverride> removals = new ArrayList<>();
    for (String line : arguments.lines(name)) {
      String[] words = (line + "\t\t").split("\t", -1);
      Kind kind = OverrideConfiguration.readKind(words[0]);
      removals.add(new ConfigurationOverride(kind, words[1], words[2], null));
    }
    return removals;
  }

  private static @Nullable Role readRole(@Nullable String role) {
    if (role != null && !role.equals(Role.PROMOTED.label())) {
      throw new IllegalArgumentException("the role `%s`: expected Promoted".formatted(role));
    }
    return role == null ? null : Role.PROMOTED;
  }

  private static @Nullable String label(@Nullable Role role) {
    return role == null ? null : role.label();
  }
}
