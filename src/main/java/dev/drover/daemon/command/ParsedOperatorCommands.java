package dev.drover.daemon.command;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.check.LocationRequest;
import dev.drover.model.Role;
import dev.drover.model.Score;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record for each command that the leader carries out. Commands are sent as a verb and
 * named texts, which members of all releases understand; only the {@code read} methods here and
 * those of {@link AgentToolRequests} know those names.
 */
final class ParsedOperatorCommands {
  /** The kinds of overrides by the names under which they are sent. */
  private static final Map<String, ConfigurationOverride.Kind> OVERRIDE_KINDS =
      Map.of(
          "NODE_ATTRIBUTE", ConfigurationOverride.Kind.NODE_ATTRIBUTE,
          "RESOURCE_OPTION", ConfigurationOverride.Kind.RESOURCE_OPTION,
          "CLUSTER_OPTION", ConfigurationOverride.Kind.CLUSTER_OPTION,
          "PLACE", ConfigurationOverride.Kind.LOCATION);

  private ParsedOperatorCommands() {}

  /**
   * Shows the cluster's status.
   *
   * @param isFull whether to show all details, such as failures and every worker node
   * @param showsOnlyProblems whether to show only what is wrong, and to reject the command if that
   *     is anything
   */
  record ShowStatus(boolean isJson, boolean isFull, boolean showsOnlyProblems) {
    static ShowStatus read(CommandArguments arguments) {
      return new ShowStatus(
          "json".equals(arguments.get("as")), arguments.has("full"), arguments.has("check"));
    }
  }

  /**
   * Shows the cluster's events.
   *
   * @param afterIndex the log index of the last event that the operator has seen; 0 for none
   * @param isMarked whether to mark problems
   */
  record ShowEvents(long afterIndex, boolean isMarked) {
    static ShowEvents read(CommandArguments arguments) {
      String after = arguments.values().getOrDefault("after", "0");
      return new ShowEvents(
          after.matches("\\d{1,18}") ? Long.parseLong(after) : 0, arguments.has("marked"));
    }
  }

  /** Shows the configuration file that was applied last. */
  record ShowConfiguration() {}

  /** Shows the log index of the latest change of the configuration. */
  record ShowConfigurationIndex() {}

  /**
   * A configuration file that an operator sends.
   *
   * @param isForced whether to accept agents that no node has
   */
  record ConfigurationFile(String name, String text, boolean isForced) {
    static ConfigurationFile read(CommandArguments arguments) {
      return new ConfigurationFile(
          arguments.require("name"), arguments.require("text"), arguments.has("force"));
    }
  }

  /**
   * Shows what a configuration file would change.
   *
   * @param removals the overrides that would be removed as well
   */
  record PreviewConfiguration(ConfigurationFile file, List<ConfigurationOverride> removals) {
    static PreviewConfiguration read(CommandArguments arguments) {
      return new PreviewConfiguration(ConfigurationFile.read(arguments), List.of());
    }

    /** Reads a command with a line for each override: its kind, target and name. */
    static PreviewConfiguration readWithRemovals(CommandArguments arguments) {
      return new PreviewConfiguration(
          ConfigurationFile.read(arguments),
          arguments
              .require("removed")
              .lines()
              .map(line -> line.split("\t", -1))
              .map(
                  words ->
                      new ConfigurationOverride(
                          overrideKind(words[0]),
                          words.length > 1 ? words[1] : "",
                          words.length > 2 ? words[2] : "",
                          null))
              .toList());
    }
  }

  private static ConfigurationOverride.Kind overrideKind(String name) {
    ConfigurationOverride.Kind kind = OVERRIDE_KINDS.get(name);
    if (kind == null) {
      throw new IllegalArgumentException(
          "`%s`: expected one of %s"
              .formatted(name, String.join(", ", new TreeSet<>(OVERRIDE_KINDS.keySet()))));
    }
    return kind;
  }

  /** Applies a configuration file if the configuration has the expected index. */
  record ApplyConfiguration(ConfigurationFile file, long expectedIndex) {
    static ApplyConfiguration read(CommandArguments arguments) {
      return new ApplyConfiguration(ConfigurationFile.read(arguments), arguments.expectedIndex());
    }
  }

  /** Changes one value beside the configuration file. */
  record OverrideConfiguration(ConfigurationOverride override) {
    static OverrideConfiguration read(CommandArguments arguments) {
      return new OverrideConfiguration(
          new ConfigurationOverride(
              overrideKind(arguments.require("kind")),
              arguments.values().getOrDefault("subject", ""),
              arguments.require("name"),
              arguments.get("value")));
    }
  }

  /**
   * Moves or bans a resource, or clears its moves and bans.
   *
   * @param isSimulation whether to respond with the resulting actions, and change nothing
   */
  record ChangeLocation(LocationRequest request, boolean isSimulation) {
    static ChangeLocation read(CommandArguments arguments) {
      String value = arguments.get("value");
      String role = arguments.get("role");
      String millis = arguments.get("for");
      if (role != null && !role.equals(Role.PROMOTED.label())) {
        throw new IllegalArgumentException("the role `%s`: expected Promoted".formatted(role));
      }
      if (millis != null && !millis.matches("[1-9]\\d{3,11}")) {
        throw new IllegalArgumentException(
            "the time `%s`: expected a number of milliseconds from 1000".formatted(millis));
      }
      return new ChangeLocation(
          new LocationRequest(
              arguments.require("subject"),
              arguments.get("name"),
              value == null ? null : Score.parse(value, Score.ZERO),
              role == null ? null : Role.PROMOTED,
              millis == null ? null : Duration.ofMillis(Long.parseLong(millis))),
          arguments.has("simulate"));
    }

    /** Reads the command that clears all moves and bans of a resource. */
    static ChangeLocation readClear(CommandArguments arguments) {
      return new ChangeLocation(
          new LocationRequest(arguments.require("resource"), null, null, null, null), false);
    }
  }

  /**
   * Forgets the failures and the history of a resource, so that it is probed again.
   *
   * @param node the only node on which to do so; null for all nodes
   */
  record CleanUpResource(String resource, @Nullable String node) {
    static CleanUpResource read(CommandArguments arguments) {
      return new CleanUpResource(arguments.require("resource"), arguments.get("node"));
    }
  }

  /**
   * Confirms that a node is off.
   *
   * @param isLossAccepted whether changes may be lost that only that node knows
   */
  record ConfirmPoweredOff(String node, boolean isLossAccepted) {
    static ConfirmPoweredOff read(CommandArguments arguments) {
      return new ConfirmPoweredOff(arguments.require("node"), arguments.has("lose"));
    }
  }

  /**
   * Stops the daemons of nodes.
   *
   * @param nodes their names; ignored if all nodes are to stop
   * @param isForced whether the other nodes may lose their quorum
   */
  record StopNodes(List<String> nodes, boolean isAll, boolean isForced) {
    static StopNodes read(CommandArguments arguments) {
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
  record SetAttribute(String node, String name, @Nullable String value, Duration dampening) {
    static SetAttribute read(CommandArguments arguments) {
      return new SetAttribute(
          arguments.require("node"),
          arguments.require("name"),
          arguments.get("value"),
          readDampening(arguments.get("dampening")));
    }

    /**
     * Reads a dampening time.
     *
     * @throws IllegalArgumentException if it is no number of milliseconds
     */
    static Duration readDampening(@Nullable String dampening) {
      String millis = dampening == null ? "0" : dampening;
      if (!millis.matches("\\d{1,9}")) {
        throw new IllegalArgumentException(
            "the dampening `" + millis + "`: expected a number of milliseconds");
      }
      return Duration.ofMillis(Long.parseLong(millis));
    }
  }

  /** Shows all attributes of a node. */
  record ShowAttributes(String node) {
    static ShowAttributes read(CommandArguments arguments) {
      return new ShowAttributes(arguments.require("node"));
    }
  }

  /** Lists the agents of all nodes. */
  record ListAgents() {}

  /** Shows the metadata of an agent, as it prints them. */
  record ShowAgentMetadata(String agent) {
    static ShowAgentMetadata read(CommandArguments arguments) {
      return new ShowAgentMetadata(arguments.require("agent"));
    }
  }

  /**
   * Changes the state of a ticket.
   *
   * @param state {@code granted}, {@code revoked} or {@code standby}
   */
  record SetTicket(String ticket, String state) {
    private static final List<String> STATES = List.of("granted", "revoked", "standby");

    static SetTicket read(CommandArguments arguments) {
      String state = arguments.require("state");
      if (!STATES.contains(state)) {
        throw new IllegalArgumentException(
            "`%s`: expected one of %s".formatted(state, String.join(", ", STATES)));
      }
      return new SetTicket(arguments.require("ticket"), state);
    }
  }

  /**
   * Replaces the cluster's rules.
   *
   * @param files text by path; empty for the rules that Drover comes with
   * @param skipsMissingMembers whether unreachable members need not compile the rules first
   */
  record ApplyRules(Map<String, String> files, long expectedIndex, boolean skipsMissingMembers) {
    static ApplyRules read(CommandArguments arguments) {
      Map<String, String> files = new TreeMap<>(arguments.values());
      files.remove("expected");
      boolean skipsMissingMembers = files.remove("skip-missing") != null;
      return new ApplyRules(files, arguments.expectedIndex(), skipsMissingMembers);
    }
  }

  /**
   * Shows the decisions that other rules would change.
   *
   * @param files text by path; empty for the rules that Drover comes with
   * @param isForced whether the operator accepts that services stop
   */
  record PreviewRules(Map<String, String> files, boolean isForced) {
    static PreviewRules read(CommandArguments arguments) {
      Map<String, String> files = new TreeMap<>(arguments.values());
      boolean isForced = files.remove("force") != null;
      return new PreviewRules(files, isForced);
    }
  }

  /** Reads the arguments of a command as they are sent: text by name. */
  record CommandArguments(Map<String, String> values) {
    /** Returns an argument; null if it is not given. */
    @Nullable String get(String name) {
      return values.get(name);
    }

    /**
     * Returns an argument that must be given.
     *
     * @throws IllegalArgumentException if it is not
     */
    String require(String name) {
      return requireGiven(values.get(name), name);
    }

    static String requireGiven(@Nullable String value, String name) {
      if (value == null) {
        throw new IllegalArgumentException("missing argument `" + name + "`");
      }
      return value;
    }

    boolean has(String name) {
      return values.containsKey(name);
    }

    /**
     * Returns the log index that the operator expects what is changed to have; -1 for any.
     *
     * @throws IllegalArgumentException if it is no number
     */
    long expectedIndex() {
      String expected = values.getOrDefault("expected", "-1");
      if (!expected.matches("-1|\\d{1,18}")) {
        throw new IllegalArgumentException("the index `" + expected + "`: expected a number");
      }
      return Long.parseLong(expected);
    }
  }
}
