package dev.drover.simulator.scenario;

import dev.drover.model.DurationFormat;
import dev.drover.model.Role;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a condition that must hold during or after a scenario step. */
public sealed interface Expectation {
  /** Describes the condition in a sentence without a full stop. */
  String description();

  /** A condition on every moment of a step, whose wording suggests the whole scenario. */
  sealed interface Invariant extends Expectation {}

  /** An invariant holds in this step, and says nothing about earlier ones. */
  record InThisStep(Invariant invariant) implements Expectation {
    @Override
    public String description() {
      return "in this step, " + invariant.description();
    }
  }

  /**
   * The cluster has not met a fault that the scenario has caused so far.
   *
   * @param subject the node, resource, fencing device or health check that the event names
   */
  record FaultUnnoticed(String subject) implements Expectation {
    @Override
    public String description() {
      return "a fault of " + subject + " goes unnoticed";
    }
  }

  /**
   * A resource runs on exactly these nodes.
   *
   * @param resource all members of a group must run on the nodes; of a clone or bundle, one
   *     instance on each
   * @param nodes at least one node
   * @param role the role of the resource; null for any active role
   */
  record Runs(String resource, List<String> nodes, @Nullable Role role) implements Expectation {
    @Override
    public String description() {
      return resource
          + (role == null ? " runs on " : " is " + role.label() + " on ")
          + String.join(" and ", nodes);
    }
  }

  /**
   * No part of a resource runs on any of these nodes.
   *
   * @param role the role that it must not have there; null for any active role
   */
  record DoesNotRun(String resource, List<String> nodes, @Nullable Role role)
      implements Expectation {
    @Override
    public String description() {
      return resource
          + (role == null ? " does not run on " : " is not " + role.label() + " on ")
          + String.join(" or ", nodes);
    }
  }

  /** A node is ready for a resource if it is online, and no failed examination counts there. */
  record ReadyFor(String resource, String node, boolean isReady) implements Expectation {
    @Override
    public String description() {
      return node + (isReady ? " is ready for " : " is not ready for ") + resource;
    }
  }

  /** A resource runs on no node, including its members and instances. */
  record Stopped(String resource) implements Expectation {
    @Override
    public String description() {
      return resource + " runs nowhere";
    }
  }

  /**
   * Each part of a resource runs on some node.
   *
   * @param role the role that it must have there; null for any active role
   */
  record RunsSomewhere(String resource, @Nullable Role role) implements Expectation {
    @Override
    public String description() {
      return resource + (role == null ? " runs" : " is " + role.label()) + " somewhere";
    }
  }

  /** A resource serves, and its outages that ended in this step took at most this long in all. */
  record LongestDowntime(String resource, Duration limit) implements Expectation {
    @Override
    public String description() {
      return resource + " is down for at most " + DurationFormat.format(limit);
    }
  }

  /** The state of a node as the cluster sees it. */
  enum NodeCondition {
    ONLINE,
    OFFLINE,
    UNCLEAN,
    PENDING,
    STANDBY,
    MAINTENANCE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The cluster sees a node in this state.
   *
   * @param seenBy a node whose partition must see it; null if all partitions must see it
   */
  record NodeIs(String node, NodeCondition condition, @Nullable String seenBy)
      implements Expectation {
    @Override
    public String description() {
      return node + " is " + condition.label() + (seenBy == null ? "" : " as seen by " + seenBy);
    }
  }

  /** The state of a resource as the cluster sees it. */
  enum ResourceCondition {
    MANAGED,
    UNMANAGED,
    BLOCKED,
    FAILED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The cluster sees a resource in this state. */
  record ResourceIs(String resource, ResourceCondition condition) implements Expectation {
    @Override
    public String description() {
      return resource + " is " + condition.label();
    }
  }

  /** The cluster has counted this number of failures of a resource on a node. */
  record FailureCount(String resource, String node, int count) implements Expectation {
    @Override
    public String description() {
      return resource + " has failed " + count + (count == 1 ? " time" : " times") + " on " + node;
    }
  }

  /** An action succeeded in this step. */
  record ActionDone(ActionPattern action) implements Expectation {
    @Override
    public String description() {
      return "the cluster does " + action.description();
    }
  }

  /**
   * An action succeeded in this step, and began neither too early nor too late.
   *
   * @param after the action from whose end the time counts, which may belong to an earlier step;
   *     null for the start of this step
   * @param atLeast the time before which no attempt began
   * @param within the time by which a successful attempt began
   */
  record ActionDoneInTime(
      ActionPattern action,
      @Nullable ActionPattern after,
      @Nullable Duration atLeast,
      @Nullable Duration within)
      implements Expectation {
    @Override
    public String description() {
      return "the cluster does "
          + action.description()
          + (atLeast == null ? "" : " at least " + DurationFormat.format(atLeast))
          + (atLeast == null || within == null ? "" : " and")
          + (within == null ? "" : " within " + DurationFormat.format(within))
          + describeOrigin(after);
    }
  }

  /**
   * An action was not started in this step before some time had passed.
   *
   * @param after the action from whose end the time counts, which may belong to an earlier step;
   *     null for the start of this step
   */
  record ActionNotDoneWithin(ActionPattern action, @Nullable ActionPattern after, Duration within)
      implements Expectation {
    @Override
    public String description() {
      return "the cluster does not %s within %s%s"
          .formatted(action.description(), DurationFormat.format(within), describeOrigin(after));
    }
  }

  private static String describeOrigin(@Nullable ActionPattern after) {
    return " after " + (after == null ? "the start of the step" : after.description());
  }

  /** These actions succeeded in this step, and each ended before the next one started. */
  record ActionsInOrder(List<ActionPattern> actions) implements Expectation {
    @Override
    public String description() {
      return actions.stream()
          .map(ActionPattern::description)
          .collect(Collectors.joining(", then "));
    }
  }

  /** An action was not started in this step. */
  record ActionNotDone(ActionPattern action) implements Expectation {
    @Override
    public String description() {
      return "the cluster does not " + action.description();
    }
  }

  /** A resource, or any member of a group, never ran on two nodes at the same time in this step. */
  record NeverActiveTwice(String resource) implements Invariant {
    @Override
    public String description() {
      return resource + " is never active twice";
    }
  }

  /** No primitive of a resource was promoted on two nodes at once, in this or an earlier step. */
  record NeverPromotedTwice(String resource) implements Expectation {
    @Override
    public String description() {
      return resource + " is never promoted twice";
    }
  }

  /**
   * No two nodes have voted at the same height of the chain for a signer, in this or an earlier
   * step.
   */
  record NeverSignedTwice(String resource) implements Expectation {
    @Override
    public String description() {
      return resource + " never signs twice";
    }
  }

  /**
   * Two resources, or parts of them, never ran on the same node at the same time in this step.
   *
   * @param attribute a node attribute; the resources were not on nodes with the same value of it
   *     either; null if only the nodes count
   */
  record NeverTogether(String resource, String other, @Nullable String attribute)
      implements Invariant {
    @Override
    public String description() {
      return resource
          + " and "
          + other
          + (attribute == null
              ? " are never on the same node"
              : " are never on nodes with the same " + attribute);
    }
  }

  /**
   * No node ever ran more resources than this at the same time in this step.
   *
   * @param resources the resources that count, each once for a node that runs any part of it; empty
   *     for every primitive and instance except fencing devices
   * @param node the node that is limited; null for every node
   */
  record AtMostOnNode(int count, List<String> resources, @Nullable String node)
      implements Invariant {
    @Override
    public String description() {
      String noun = count == 1 ? " resource" : " resources";
      return "at most "
          + count
          + (resources.isEmpty() ? noun : " of " + String.join(", ", resources))
          + (count == 1 ? " runs on " : " run on ")
          + (node == null ? "a node" : node)
          + " at a time";
    }
  }

  /** The safety checks pass, and nothing is stopped underneath a service that must stop first. */
  record StrictSafety() implements Invariant {
    @Override
    public String description() {
      return "the cluster does nothing unsafe";
    }
  }

  /** The cluster carried out no action in this step. */
  record NoAction() implements Expectation {
    @Override
    public String description() {
      return "the cluster does nothing";
    }
  }

  /**
   * The cluster gave a reason for an action, a resource or a node.
   *
   * @param subject an action such as {@code start web on node1}, a resource or a node
   * @param reason words that a reason of this step must contain, in upper or lower case Reasons are
   *     those of the plan, and the facts and rules that led to it.
   */
  record ReasonGiven(String subject, String reason) implements Expectation {
    /** Returns the subject as an action; empty if it is a resource or node. */
    public Optional<ActionPattern> action() {
      String[] words = subject.split(" ");
      if (words.length == 1) {
        return Optional.empty();
      }
      String node = words.length == 4 ? words[3] : null;
      return ActionPattern.ActionType.parse(words[0])
          .map(type -> new ActionPattern(type, words[1], node));
    }

    @Override
    public String description() {
      return "the reason for " + subject + " contains \"" + reason + "\"";
    }
  }

  /**
   * The rules and facts behind a resource or node contain words, whether or not they decided
   * anything.
   */
  record RulesMention(String subject, String words) implements Expectation {
    @Override
    public String description() {
      return "the rules and facts about " + subject + " mention \"" + words + "\"";
    }
  }

  /**
   * A check of {@code cluster verify} reports a finding, or reports none.
   *
   * @param subject the resource or node that the finding is about; null for any
   * @param isLimitedToConfiguration whether the scenario says that reports of nodes do not count
   */
  record FindingReported(
      String check, @Nullable String subject, boolean isReported, boolean isLimitedToConfiguration)
      implements Expectation {
    @Override
    public String description() {
      return "verify "
          + (isReported ? "reports " : "does not report ")
          + check
          + (subject == null ? "" : " for " + subject);
    }
  }

  /**
   * A partition has quorum, or has none.
   *
   * @param seenBy a node of the partition; null for all partitions
   */
  record HasQuorum(boolean quorate, @Nullable String seenBy) implements Expectation {
    @Override
    public String description() {
      return (seenBy == null ? "the cluster" : "the partition of " + seenBy)
          + (quorate ? " has" : " has no")
          + " quorum";
    }
  }

  /**
   * Describes an action of the cluster as scenario files write it, such as {@code start VIP1 on
   * pcmk2} or {@code fence pcmk1}.
   *
   * @param target a resource, which also stands for its members and instances; for {@link
   *     ActionType#FENCE} a node
   * @param node the node of the action; null for any node, and for fencing
   */
  record ActionPattern(ActionType type, String target, @Nullable String node) {
    /** The types of actions. */
    public enum ActionType {
      START,
      STOP,
      PROMOTE,
      DEMOTE,
      /** A recurring monitor. */
      MONITOR,
      /** A monitor that runs once, to find out whether the service runs. */
      PROBE,
      /** A live migration; the node is the target of the migration. */
      MIGRATE,
      /** A fencing, or an unfencing. */
      FENCE,
      UNFENCE,
      /** A notification, as are all that follow. */
      PRE_START,
      POST_START,
      PRE_STOP,
      POST_STOP,
      PRE_PROMOTE,
      POST_PROMOTE,
      PRE_DEMOTE,
      POST_DEMOTE;

      public boolean targetsNode() {
        return this == FENCE || this == UNFENCE;
      }

      /** Returns the word for the type in scenario files. */
      public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
      }

      /** Finds a type by its word in scenario files. */
      public static Optional<ActionType> parse(String label) {
        return Stream.of(values()).filter(type -> type.label().equals(label)).findFirst();
      }
    }

    /** Describes the action as scenario files write it. */
    public String description() {
      return type.label() + " " + target + (node == null ? "" : " on " + node);
    }
  }
}
