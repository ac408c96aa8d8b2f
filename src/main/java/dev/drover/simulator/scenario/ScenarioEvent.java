package dev.drover.simulator.scenario;

import dev.drover.model.DurationFormat;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes an event of a scenario. */
public sealed interface ScenarioEvent
    permits ScenarioEvent.NodeEvent,
        ScenarioEvent.AgentEvent,
        ConfigurationChange,
        ChainEvent,
        ScenarioEvent.TimePasses,
        ScenarioEvent.During,
        ScenarioEvent.CheckReturns,
        ScenarioEvent.ExaminationReturns,
        ScenarioEvent.LeaderChanges,
        ScenarioEvent.FencingTakes,
        ScenarioEvent.ClusterRechecks,
        ScenarioEvent.QuorumChanged,
        ScenarioEvent.NetworkSplits,
        ScenarioEvent.LinkBreaks,
        ScenarioEvent.ClientNetworkChanged,
        ScenarioEvent.NetworkHeals,
        ScenarioEvent.TicketChanged,
        ScenarioEvent.HandoverSkipped,
        ScenarioEvent.Switchover,
        ScenarioEvent.FailuresCleanedUp {

  /** Describes the event in a sentence without a full stop. */
  String description();

  /** Time passes. Monitors and timeouts that are due meanwhile run. */
  record TimePasses(Duration time) implements ScenarioEvent {
    @Override
    public String description() {
      return time.toSeconds() + " s pass";
    }
  }

  /**
   * Events happen while a matching action of the step is running.
   *
   * @param occurrence 1 for the next such action, 2 for the one after it, and so on
   * @param isOptional whether the step may pass although that action does not start
   */
  record During(
      Expectation.ActionPattern action,
      List<ScenarioEvent> events,
      int occurrence,
      boolean isOptional)
      implements ScenarioEvent {
    @Override
    public String description() {
      return events.stream()
          .map(ScenarioEvent::description)
          .collect(Collectors.joining(" and ", "", " during " + action.description()));
    }
  }

  /** Another member becomes the leader of each partition. No node fails. */
  record LeaderChanges() implements ScenarioEvent {
    @Override
    public String description() {
      return "the leader changes";
    }
  }

  /**
   * A node's built-in examination of a resource or fencing device has a result.
   *
   * @param reason what it finds; null if it passes
   * @param missingFile the path that does not exist; null if the fault is another one
   */
  record ExaminationReturns(
      String resource, String node, @Nullable String reason, @Nullable String missingFile)
      implements ScenarioEvent {
    @Override
    public String description() {
      return "the examination of %s %s on %s"
          .formatted(resource, reason == null ? "passes" : "fails", node);
    }
  }

  /** A health check has a result from now on. A resource or node that is null stands for all. */
  record CheckReturns(
      String check,
      @Nullable String resource,
      @Nullable String node,
      boolean fails,
      @Nullable String value,
      int risePerMinute)
      implements ScenarioEvent {
    public boolean appliesTo(String name, String service, String onNode) {
      return check.equals(name)
          && (node == null || node.equals(onNode))
          && (resource == null || resource.equals(InstanceName.primitiveOf(service)));
    }

    @Override
    public String description() {
      String subject = check + (resource == null ? "" : " of " + resource);
      String verdict = fails ? " fails" : " passes";
      String result = value != null ? " returns " + value : verdict;
      String rise = risePerMinute == 0 ? "" : " and rises";
      return "check " + subject + result + rise + (node == null ? "" : " on " + node);
    }
  }

  /** The leader of each partition makes its periodic decision. */
  record ClusterRechecks() implements ScenarioEvent {
    @Override
    public String description() {
      return "the leader rechecks the cluster";
    }
  }

  /**
   * The cluster gains or loses quorum. From then on this value replaces the result of the {@link
   * QuorumRule}.
   */
  record QuorumChanged(boolean quorate) implements ScenarioEvent {
    @Override
    public String description() {
      return quorate ? "quorum is regained" : "quorum is lost";
    }
  }

  /**
   * The network splits. All services continue to run.
   *
   * @param partitions at least two lists of nodes; a node that is in none reaches no other node
   * @param withoutReach the nodes that also lose their {@code reach} addresses and the fencing
   *     devices
   */
  record NetworkSplits(List<List<String>> partitions, List<String> withoutReach)
      implements ScenarioEvent {
    public NetworkSplits(List<List<String>> partitions) {
      this(partitions, List.of());
    }

    @Override
    public String description() {
      return "the network separates "
          + partitions.stream()
              .map(partition -> String.join(" and ", partition))
              .collect(Collectors.joining(" from "))
          + (withoutReach.isEmpty()
              ? ""
              : ", and " + String.join(" and ", withoutReach) + " from the reach addresses");
    }
  }

  /** Two voters no longer reach each other. Both still reach everything else. */
  record LinkBreaks(String one, String other) implements ScenarioEvent {
    @Override
    public String description() {
      return "the link between " + one + " and " + other + " breaks";
    }
  }

  /**
   * Nodes lose or regain their clients, their {@code reach} addresses and the fencing devices. A
   * second network keeps all nodes in contact.
   */
  record ClientNetworkChanged(List<String> nodes, boolean works) implements ScenarioEvent {
    @Override
    public String description() {
      return "the clients' network %s on %s"
          .formatted(works ? "returns" : "fails", String.join(" and ", nodes));
    }
  }

  /** The network works again, so that all running nodes reach each other. */
  record NetworkHeals() implements ScenarioEvent {
    @Override
    public String description() {
      return "the network heals";
    }
  }

  /** An operator moves a service, or its promoted role, and leaves no constraint. */
  record Switchover(String resource, String node) implements ScenarioEvent {
    @Override
    public String description() {
      return resource + " is switched over to " + node;
    }
  }

  /** An operator lets a signer begin without the block for which it waits. */
  record HandoverSkipped(String resource) implements ScenarioEvent {
    @Override
    public String description() {
      return "an operator ends the wait of " + resource;
    }
  }

  /** A ticket is granted, revoked or put in standby. */
  record TicketChanged(String ticket, boolean granted, boolean standby) implements ScenarioEvent {
    @Override
    public String description() {
      if (!granted) {
        return "ticket " + ticket + " is revoked";
      }
      return "ticket " + ticket + (standby ? " is put in standby" : " is granted");
    }
  }

  /**
   * An operator cleans up the failures of resources.
   *
   * @param resource null for all resources
   * @param node null for all nodes
   */
  record FailuresCleanedUp(@Nullable String resource, @Nullable String node)
      implements ScenarioEvent {
    @Override
    public String description() {
      return "failures of "
          + (resource == null ? "everything" : resource)
          + (node == null ? "" : " on " + node)
          + " are cleaned up";
    }
  }

  /** Describes an event that affects a node. */
  sealed interface NodeEvent extends ScenarioEvent {
    /** Returns the name of the node. */
    String node();

    /** The node boots without running services, and joins the cluster. */
    record Boots(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " comes up";
      }
    }

    /**
     * The node loses power, and all its services end. The other nodes only notice that it does not
     * answer.
     */
    record LosesPower(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " loses power";
      }
    }

    /**
     * The daemon of the node dies, and its services continue to run. The other nodes only notice
     * that it does not answer.
     */
    record DaemonFails(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " stops answering";
      }
    }

    /**
     * The daemon of the node starts again without a reboot, and finds the services that still run.
     */
    record AnswersAgain(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " answers again";
      }
    }

    /** An operator shuts the node down: it stops its resources, and then leaves the cluster. */
    record ShutsDown(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " is shut down";
      }
    }

    /** An operator has the node fenced. */
    record FencingRequested(String node) implements NodeEvent {
      @Override
      public String description() {
        return "an operator fences " + node;
      }
    }

    /** An operator confirms that the node is off, which has the same effect as fencing it. */
    record ConfirmedOff(String node) implements NodeEvent {
      @Override
      public String description() {
        return node + " is confirmed to be off";
      }
    }

    /** A transient attribute of the node changes. An empty value removes the attribute. */
    record AttributeChanged(String node, String name, String value) implements NodeEvent {
      @Override
      public String description() {
        return value.isEmpty()
            ? node + " no longer reports " + name
            : node + " reports " + name + "=" + value;
      }
    }
  }

  /** Each fencing or unfencing of a node takes at least this long from now on. */
  record FencingTakes(String node, Duration time) implements ScenarioEvent {
    @Override
    public String description() {
      return "fencing of " + node + " takes " + DurationFormat.format(time);
    }
  }

  /** Describes an event that affects a service, a resource agent or a fencing device. */
  sealed interface AgentEvent extends ScenarioEvent {
    /** Returns the name of the resource; for an instance of a clone with its number. */
    String resource();

    /** Returns the node on which it happens; null for all nodes. */
    default @Nullable String node() {
      return null;
    }

    /**
     * An operation fails from now on.
     *
     * <p>A failing recurring monitor reports its failure immediately. If a monitor fails with exit
     * code 7, the service dies.
     *
     * @param operation {@code start}, {@code stop}, {@code monitor}, {@code promote}, {@code
     *     demote}, …
     * @param node the node on which it fails; null for all nodes
     * @param exitCode the exit code of the agent, 1 to 255
     * @param times how often it fails, at least 1; {@link Integer#MAX_VALUE} for until it is
     *     repaired
     * @param reason the reason that the agent gives; may be empty
     */
    record OperationFails(
        String resource,
        String operation,
        @Nullable String node,
        int exitCode,
        int times,
        String reason)
        implements AgentEvent {
      @Override
      public String description() {
        return "%s of %s fails%s with code %s%s"
            .formatted(operation, resource, describeNode(node), exitCode, describeTimes(times));
      }
    }

    /**
     * An operation exceeds its timeout from now on. The components are those of {@link
     * OperationFails}.
     */
    record OperationHangs(String resource, String operation, @Nullable String node, int times)
        implements AgentEvent {
      @Override
      public String description() {
        return operation + " of " + resource + " hangs" + describeNode(node) + describeTimes(times);
      }
    }

    /**
     * An operation takes this long from now on, or times out if its timeout is not longer.
     *
     * @param node the node on which it does; null for all nodes
     */
    record OperationTakes(String resource, String operation, @Nullable String node, Duration time)
        implements AgentEvent {
      @Override
      public String description() {
        return "%s of %s%s takes %s"
            .formatted(operation, resource, describeNode(node), DurationFormat.format(time));
      }
    }

    /**
     * Operations succeed again.
     *
     * @param operation the repaired operation; null for all
     * @param node the node on which it succeeds again; null for all nodes
     */
    record AgentRepaired(String resource, @Nullable String operation, @Nullable String node)
        implements AgentEvent {
      @Override
      public String description() {
        return (operation == null ? resource : operation + " of " + resource)
            + " works again"
            + describeNode(node);
      }
    }

    /**
     * A service dies, which the cluster finds out with its next monitor.
     *
     * @param node the node on which it dies; null for all nodes that run it
     */
    record ServiceDies(String resource, @Nullable String node) implements AgentEvent {
      @Override
      public String description() {
        return resource + " dies" + describeNode(node);
      }
    }

    /** An operator starts a service without the cluster, which finds out with its next probe. */
    record ServiceStartedManually(String resource, String node) implements AgentEvent {
      @Override
      public String description() {
        return resource + " is started manually" + describeNode(node);
      }
    }

    /**
     * An agent sets an attribute during an operation from now on.
     *
     * @param operation an operation, or a notification such as {@code pre-promote}
     * @param node the node on which the agent does so; null for all nodes
     * @param target the node that gets the attribute; null for the node of the agent
     * @param value empty to remove the attribute
     * @param isPrivate whether only agents read the attribute, and no decision
     */
    record AgentSetsAttribute(
        String resource,
        String operation,
        @Nullable String node,
        @Nullable String target,
        String name,
        String value,
        boolean isPrivate)
        implements AgentEvent {
      /** Whether an earlier event sets the same attribute in the same operations. */
      public boolean replaces(AgentSetsAttribute earlier) {
        return resource.equals(earlier.resource)
            && operation.equals(earlier.operation)
            && (node == null || node.equals(earlier.node))
            && Objects.equals(target, earlier.target)
            && name.equals(earlier.name)
            && isPrivate == earlier.isPrivate;
      }

      @Override
      public String description() {
        return "%s of %s%s %s%s"
            .formatted(
                operation,
                resource,
                describeNode(node),
                value.isEmpty() ? "removes " + name : "sets " + name + "=" + value,
                target == null ? "" : " for " + target);
      }
    }

    /** A fencing device fails from now on. */
    record FencingDeviceFails(String resource) implements AgentEvent {
      @Override
      public String description() {
        return "fencing device " + resource + " fails";
      }
    }

    /**
     * A fencing device does not answer from now on, so that each request to it ends with a timeout.
     */
    record FencingDeviceHangs(String resource) implements AgentEvent {
      @Override
      public String description() {
        return "fencing device " + resource + " hangs";
      }
    }

    /** A fencing device works again. */
    record FencingDeviceRepaired(String resource) implements AgentEvent {
      @Override
      public String description() {
        return "fencing device " + resource + " is repaired";
      }
    }

    private static String describeNode(@Nullable String node) {
      return node == null ? "" : " on " + node;
    }

    private static String describeTimes(int times) {
      if (times == 1) {
        return "";
      }
      return times == Integer.MAX_VALUE ? ", always" : ", " + times + " times";
    }
  }
}
