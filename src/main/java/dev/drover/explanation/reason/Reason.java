package dev.drover.explanation.reason;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Part;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.fact.Colocation;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.StateReference;
import dev.drover.model.problem.Remedy;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States why something is as it is. A reason contains no words of its own: {@link Wording} has
 * them. Nodes are given by name, and times in milliseconds since 1970.
 */
public sealed interface Reason {
  /** Selects today's words for this kind of reason. Only {@link Wording} calls this method. */
  String clause(Wording wording);

  /** Selects the noun phrase for the setting or rule that decided; empty if there is none. */
  default Optional<String> decider(Wording wording) {
    return wording.summaries().deciderOfCause(this);
  }

  /** Returns the reasons that this one consists of or follows from. */
  default List<Reason> causes() {
    return List.of();
  }

  /** Returns this reason and all behind it. */
  default Stream<Reason> all() {
    return Stream.concat(Stream.of(this), causes().stream().flatMap(Reason::all));
  }

  /** Returns the first reason of a type among this one and all behind it. */
  default <T> Optional<T> find(Class<T> type) {
    return all().filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Returns whether the chain of causes leads to a resource with one of the names. */
  default boolean leadsTo(Set<String> names) {
    return causes().stream().anyMatch(cause -> cause.leadsTo(names));
  }

  /** Returns this reason without its evidence. */
  default Reason bare() {
    return this instanceof Cited cited ? cited.reason.bare() : this;
  }

  /** Adds the conclusions of rules that this reason is based on. */
  default Reason citing(Collection<?> facts) {
    return new Cited(this, List.copyOf(facts), List.of(), List.of());
  }

  /** Adds parts of the cluster state that no rule has judged, such as a colocation. */
  default Reason referringTo(List<StateReference> references) {
    return new Cited(this, List.of(), references, List.of());
  }

  /** Adds what an operator can do about it. */
  default Reason advising(Remedy remedy) {
    return new Cited(this, List.of(), List.of(), List.of(remedy));
  }

  /** Adds the option that decided, with its value. */
  default Reason by(String option, Object value) {
    return new Configured(this, List.of(option + "=" + value));
  }

  /** A reason that wraps another one. */
  sealed interface Derived extends Reason {
    Reason reason();

    @Override
    default List<Reason> causes() {
      return List.of(reason());
    }
  }

  /** A reason with its evidence. */
  record Cited(
      Reason reason, List<Object> facts, List<StateReference> references, List<Remedy> remedies)
      implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /** A reason with the options behind it, each as {@code name=value}. */
  record Configured(Reason reason, List<String> options) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /** A reason with details, such as the values that meet a condition. */
  record Noted(Reason reason, List<Reason> notes) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** A reason that needs no names. */
  enum Condition implements Reason {
    DISABLED,
    PROMOTION_DISABLED,
    IN_MAINTENANCE,
    UNMANAGED,
    REMOVED,
    HELD_WITHOUT_FENCING,
    NO_QUORUM,
    GIVEN,
    CYCLE,
    LONG_CHAIN,
    SEARCH_INCOMPLETE,
    PROBED_FIRST,
    IMPOSSIBLE_ACTION,
    DEMOTED,
    BLOCKED_WITHOUT_FENCING,
    AGENT_REPLACED,
    PARAMETERS_CHANGED,
    MIGRATION_CYCLE,
    STOP_REQUIRED,
    EXTRA_COPY,
    RAN_TWICE,
    MAY_BE_ACTIVE,
    ONLY_NODE,
    ONLY_INSTANCE,
    ALL_INSTANCES_RUN,
    INSTANCES_PER_NODE,
    NO_RESOURCES,
    ALL_PROMOTED,
    NONE_PROMOTED,
    PROMOTIONS_PER_NODE,
    NO_NODE_FOR_PROMOTION,
    OUTDATED_DATA,
    NOT_SET,
    NEVER_JOINED,
    FENCING_DISABLED,
    NO_FENCING_DEVICE,
    DEVICES_MISSING,
    LEFT_TO_PACEMAKER,
    CLUSTER_IN_MAINTENANCE,
    NOTHING_MANAGED,
    CONNECTION_RESTORED,
    NOTHING_WAS_ACTIVE,
    NO_FENCING_RULE,
    LEFT_WITH_SERVICES,
    SHUT_DOWN_OR_FENCED,
    NOT_STOPPED,
    MOVE_OUTWEIGHED,
    PROMOTION_OUTWEIGHED,
    UNHEALTHY_NODES_ALLOWED,
    HEALTH_IGNORED,
    ALSO_NOT_ELIGIBLE,
    NOT_MONITORED;

    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** A statement about nodes, resources or tickets, or a text that a rule has given. */
  record About(Topic topic, List<String> names) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** Lists what an {@link About} can state. */
  enum Topic {
    PENDING,
    OFFLINE,
    STANDBY,
    STANDBY_AFTER_FAILURE,
    MAINTENANCE,
    SHUTTING_DOWN,
    DISCONNECTED,
    UNHEALTHY,
    WITHOUT_CLIENT_NETWORK,
    WAS_SHUT_DOWN,
    WAS_LOST,
    WAS_PUT_INTO_STANDBY,
    UNIT_FAILED,
    MOVED_BY_OPERATOR,
    PROMOTED_BY_OPERATOR,
    HAS_RETURNED,
    LEFT_STANDBY,
    RESTART_PREVENTED,
    RESERVED_FOR,
    NOT_OPTED_IN,
    STARTS_ON,
    START_PENDING,
    HELD_BY_RULE,
    UNFENCED_FIRST,
    UNFENCING_FAILED,
    UNFENCED,
    LEFT_RUNNING,
    REFUSED_BY_GATE,
    HANDOVER_REFUSED,
    MULTIPLY_ACTIVE,
    GUEST_RECOVERY,
    FAILURE_INSIDE,
    IN_CONTAINER,
    LACKS_INSTANCE,
    NO_SUCH_INSTANCE,
    NO_PEER,
    PRIMARY_BLOCKED,
    PROMOTED_ELSEWHERE,
    TICKET_REVOKED,
    TICKET_IN_STANDBY,
    DEVICE_DISABLED,
    DEVICE_BANNED,
    DEVICE_OBSERVES,
    BLOCKED_AFTER,
    KEPT_STOPPED_BY,
    RULE,
    RULE_APPLIES,
    QUOTED;

    /** States this about a name. */
    public Reason of(String name) {
      return new About(this, List.of(name));
    }
  }

  /** A relation of nodes or resources to something else that has a name. */
  record Between(Relation relation, List<String> names, String other) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /** Lists what a {@link Between} can state. */
  enum Relation {
    RUN_BY,
    NOT_YET_RUN_BY,
    PLACED_ON,
    INSTANCE_LIMIT,
    ROOM_NEEDED,
    LEAVES_NO_PLACE,
    SEPARATED,
    FAILED_ON,
    MOVED_FROM,
    STANDBY_BY_RULE,
    MAINTENANCE_BY_RULE,
    NEEDED_DURING_WAIT,
    NEEDS_ROOM_FIRST,
    TASK_FAILED,
    GUEST_LOST,
    RAN_WITHOUT_TICKET,
    SCORE_NOT_SET,
    NOT_ELIGIBLE,
    PROMOTION_DEFERRED,
    HOST_LIST,
    HOST_MAP;

    /** States this about two names. */
    public Reason of(String name, String other) {
      return new Between(this, List.of(name), other);
    }
  }

  /** A reason that lies with another resource or a node, and why that is as it is. */
  record Via(Link link, String name, Reason reason) implements Derived {
    @Override
    public boolean leadsTo(Set<String> names) {
      return (link.isToResource() && names.contains(name)) || reason.leadsTo(names);
    }

    /** Skips a primary that only follows a promoted instance. */
    Via end() {
      return link == Link.PRIMARY_THERE
              && reason instanceof Via next
              && next.link == Link.PROMOTED_THERE
          ? next
          : this;
    }

    /** Whether this is a primary that only goes where another of its dependents can run. */
    boolean isDetour() {
      return link == Link.PRIMARY_THERE
          && reason instanceof Each nodes
          && nodes.causes().stream().allMatch(Via::isBanOfDependent);
    }

    private static boolean isBanOfDependent(Reason obstacle) {
      return obstacle.bare() instanceof Colocated colocated
          && colocated.further() != null
          && colocated.further().link == Link.DEPENDENT_BANNED;
    }

    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /** Lists how a {@link Via} leads to the other resource or node. */
  enum Link {
    STARTS_FIRST,
    STOPS_FIRST,
    PRIMARY_STOPPED,
    PRIMARY_HELD,
    PRIMARY_THERE,
    PROMOTED_THERE,
    NOT_PROMOTED,
    DEPENDENT_BANNED,
    MEMBER_BANNED,
    CANNOT_RUN,
    STOPPED,
    // These lead to a node.
    FAILED_INTO_STANDBY,
    LOST_UNFENCED,
    MAY_STILL_RUN,
    PROMOTED_NEXT,
    EMPTY_NODE,
    RETURNED;

    boolean isToResource() {
      return compareTo(FAILED_INTO_STANDBY) < 0;
    }

    /** Leads to a name. */
    public Reason to(String name, Reason reason) {
      return new Via(this, name, reason);
    }
  }

  /** Two reasons in one clause. */
  record Pair(Reason first, Joint joint, Reason second) implements Reason {
    @Override
    public List<Reason> causes() {
      return List.of(first, second);
    }

    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /** Lists how the second reason of a {@link Pair} relates to the first. */
  enum Joint {
    AND,
    BUT,
    ALTHOUGH,
    BECAUSE,
    AMONG_THE_REST,
    ASIDE,
    EXPLAINED_BY
  }

  /**
   * A reason for each of several nodes or resources. Equal ones share a clause.
   *
   * @param left the node that the resource leaves or has left last; empty if none is known
   */
  record Each(Map<String, Reason> byName, String left) implements Reason {
    public Each(Map<String, Reason> byName) {
      this(byName, "");
    }

    @Override
    public List<Reason> causes() {
      return List.copyOf(byName.values());
    }

    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }
  }

  /**
   * A failed operation.
   *
   * @param resource null for the resource that is being explained
   * @param task as in the configuration, where a probe is a monitor
   */
  record Failure(@Nullable String resource, String task, boolean isProbe, String node, String error)
      implements Reason {
    /** Returns what the operation is called. */
    public String operation(Style style) {
      return isProbe && style.isPlain() ? Task.PROBE.text() : task;
    }

    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /**
   * One of some health checks has failed on some nodes.
   *
   * @param resource null for the resource that is being explained
   */
  record CheckFailed(@Nullable String resource, List<String> checks, List<String> nodes)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /**
   * A resource was restarted after a failed check, and has not passed its checks since.
   *
   * @param error what the monitor has reported; empty if that is no longer known
   * @param time that of the last restart
   * @param isLoop whether the checks have failed more than once without a pass in between
   */
  record RestartedByCheck(CheckFailed failure, String error, long time, boolean isLoop)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /**
   * A check keeps failing, and the resource was not restarted for that.
   *
   * @param isStarting whether the check's {@code startup} still protects the resource
   */
  record StillFailing(CheckFailed failure, long time, boolean isStarting) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /** A value that checks expect to rise has not changed on any node since a time. */
  record Stalled(String attribute, boolean isBlockTime, long time) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /**
   * The health attributes of a node.
   *
   * @param failedChecks the names of the failed checks that have set some of them, by attribute
   */
  record Health(SortedMap<String, String> values, Map<String, String> failedChecks)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /** What is wrong with a resource that runs. The joint leads to it from the resource's place. */
  record Impaired(Joint joint, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.of(reason);
    }
  }

  /** The health of another node has decided a comparison of scores. */
  record Outweighed(Each health, Reason comparison) implements Reason {
    @Override
    public List<Reason> causes() {
      return List.of(health, comparison);
    }

    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.decider(wording.style().isPlain() ? health : comparison);
    }
  }

  /**
   * A signer waits for its handover.
   *
   * @param isOwn whether the signer is the resource that is being explained
   */
  record AwaitsBlock(HandoverWait handover, boolean isOwn) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.checks().of(this);
    }
  }

  /** A reason that ends at a colocation, and the user's rule that has placed its other resource. */
  record RelatedRule(Reason reason, String other, String rule) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.clauses().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** The failures on a node. The last one is null if the history lacks it. */
  record FailureCount(String node, int count, @Nullable Failure last) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /**
   * A single failure that decides by itself, whatever the threshold.
   *
   * @param consequence the ban or block that follows from it
   */
  record FatalFailure(Reason reason, Reason consequence) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** Lists what a conclusion does to a resource. */
  enum Effect {
    STOPS,
    HOLDS_BACK,
    LEAVES,
    RESTARTS,
    PREVENTS_PROMOTION,
    BANS,
    REPELS,
    BANS_PROMOTION
  }

  /** A reason that does not name the node from which it bans a resource or its promotion. */
  record Banned(Reason reason, Effect effect, String node) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /**
   * A conclusion of a user's rule.
   *
   * @param node empty if it applies on all nodes
   * @param note the reason that the rule gives; may be empty
   * @param until the end of a wait; null for other conclusions
   * @param event the failure or other event that the rule has read
   * @param conclusion what the conclusion says without its rule
   */
  record OwnRule(
      String rule,
      Effect effect,
      String node,
      String note,
      @Nullable Long until,
      @Nullable Reason event,
      Reason conclusion)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /**
   * A location constraint that bans a resource or its promotion from a node.
   *
   * @param ruleId the id of the constraint's rule that holds, or else of the constraint
   */
  record LocationBan(String id, String ruleId, Effect effect, String node) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** A command or constraint that contradicts a move. */
  record Contradiction(String id, String resource, String node, boolean isBan) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** A part of a constraint's condition that holds. The value is that of the node's attribute. */
  record ConditionMet(ConditionExpression test, @Nullable String value) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** A node lacks these amounts of capacity, of which the given resources use some. */
  record Shortage(String node, Map<String, Integer> missing, List<String> users) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** An anti-colocated resource occupies a node, because a rule or option holds it there. */
  record Occupied(String node, String other, Reason hold) implements Reason {
    Reason separation() {
      return Relation.SEPARATED.of(node, other);
    }

    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** Actions wait for each other. The rule is a user's that orders two of them, or empty. */
  record Deadlock(List<Action> cycle, String rule) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** A resource restarts with a provider, which starts again after an event. */
  record AfterEvent(Reason reason, Reason event) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** A resource is down for a reason that does not say which event has taken it down. */
  record DownAfter(Reason reason, Reason event) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /** A resource has stopped for one reason, and a hold keeps it from starting again. */
  record HeldAfterStop(Moved stop, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /**
   * A mandatory colocation rules out a node.
   *
   * @param otherNodes where the other resource, or its promoted instance, is placed
   * @param further why the other resource cannot come to this node; null if nothing says more
   */
  record Colocated(
      Colocation colocation,
      String other,
      boolean isPromoted,
      String node,
      List<String> otherNodes,
      @Nullable Via further,
      @Nullable String rule)
      implements Reason {
    @Override
    public List<Reason> causes() {
      return further == null ? List.of() : List.of(further);
    }

    @Override
    public boolean leadsTo(Set<String> names) {
      return further == null ? names.contains(other) : further.leadsTo(names);
    }

    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** A member of a cloned group cannot run on a node, so the group is not promoted there. */
  record MemberBanned(String member, String node, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** An optional colocation with a promoted instance that is not met. */
  record MissedPromotion(Colocation colocation, boolean hasInstance) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** A clone has fewer instances than an order requires. */
  record TooFewInstances(String name, int minimum, long running, List<Reason> causes)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }
  }

  /** The action of another resource that comes first. The node is null if it has none. */
  record OtherAction(Progress progress, String task, String resource, @Nullable String node)
      implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.obstacles().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.summaries().decider(this);
    }
  }

  /** Lists how far an {@link OtherAction} is. */
  enum Progress {
    PLANNED,
    PENDING,
    IMPOSSIBLE,
    RESTARTING
  }

  /**
   * One score is higher than another.
   *
   * @param decisive what makes it higher, the most important first
   * @param against what counts most for the other node; null if nothing does
   */
  record Outscored(
      Contest contest,
      NodeScore higher,
      NodeScore lower,
      List<Factor> decisive,
      @Nullable Factor against)
      implements Reason {
    @Override
    public boolean leadsTo(Set<String> names) {
      return decisive.stream()
          .flatMap(factor -> factor.owners().stream())
          .anyMatch(names::contains);
    }

    /** Returns the decisive factors. A colocation follows the ban or rule that it passes on. */
    public List<Factor> decisiveWithCauses() {
      List<Factor> factors = new ArrayList<>();
      for (Factor factor : decisive) {
        partsOf(factor)
            .forEach(part -> part.behind().forEach(cause -> factors.add(cause.factor())));
        factors.add(factor);
      }
      return factors;
    }

    /** Returns the parts of both scores that a factor contributes. */
    public Stream<Part> partsOf(Factor factor) {
      return Stream.concat(higher.parts().stream(), lower.parts().stream())
          .filter(part -> part.factor().equals(factor));
    }

    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.scores().decider(this);
    }
  }

  /** Lists what scores compete for. A resource that is waiting stays on the lower one. */
  enum Contest {
    PLACEMENT,
    PROMOTION,
    WAITING
  }

  /**
   * A resource follows a primary, whose score includes its own.
   *
   * @param unit the outermost resource around the one that is being explained
   */
  record Together(String unit, Via reason) implements Derived {
    @Override
    public boolean leadsTo(Set<String> names) {
      return names.contains(reason.end().name);
    }

    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }

    @Override
    public Optional<String> decider(Wording wording) {
      return wording.scores().decider(this);
    }
  }

  /** The agent has set no promotion score on any of the nodes. */
  record NoPromotionScore(String attribute, Each reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }
  }

  /** A score is negative. */
  record NegativeScore(Contest contest, NodeScore score) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }
  }

  /** The agent has set a negative promotion score. */
  record NegativeAgentScore(String node, String attribute, Score score) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }
  }

  /**
   * Two nodes have the same score.
   *
   * @param reason what decided for the chosen one
   * @param lacksStickiness whether the resource leaves the other node for that reason
   */
  record Tie(Contest contest, String other, Score score, boolean lacksStickiness, Reason reason)
      implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }
  }

  /** A node wins a tie. */
  record Wins(TieBreak tieBreak, String node) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.scores().of(this);
    }
  }

  /** Lists what breaks ties. */
  enum TieBreak {
    NAME,
    CURRENT_NODE,
    FREE_CAPACITY,
    FEWER_RESOURCES,
    FIRST_INSTANCE,
    PROMOTED_INSTANCE,
    RUNNING_INSTANCE
  }

  /**
   * A node has to be fenced.
   *
   * @param isAwaited whether an action waits for that
   * @param reported the reason as the decision reports it
   * @param obstacle why the fencing is not tried or does not succeed; null if nothing is known
   */
  record NeedsFencing(
      String node,
      boolean isAwaited,
      Reason reason,
      String reported,
      int failures,
      @Nullable Reason obstacle)
      implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /** An obstacle that is worded only as a part of its {@link NeedsFencing}. */
  sealed interface FencingObstacle extends Reason {
    @Override
    default String clause(Wording wording) {
      throw new IllegalArgumentException("no words for " + this);
    }
  }

  /** Fencing fails. Without devices, it relies on the watchdog. The error may be empty. */
  record FailedAttempts(List<String> devices, String error) implements FencingObstacle {}

  /** No device can fence a node, for these reasons. */
  record NoUsableDevice(List<Reason> causes) implements FencingObstacle {}

  /** A node was fenced. */
  record WasFenced(String node, Fencing fencing) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /**
   * A past move or restart.
   *
   * @param event what preceded it; null if the move has its own reason, or if none is known
   */
  record Moved(Move move, @Nullable Reason event) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /** A resource has moved or restarted, and stays for a reason of the present. */
  record Arrived(Moved moved, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /** A resource had its node before the others became unavailable. */
  record ThereSince(long time, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.events().of(this);
    }
  }

  /** Why a node has to be fenced, in the words of the rule that has concluded it. */
  record Reported(String node, String text) implements Reason {
    @Override
    public String clause(Wording wording) {
      return wording.glossary().present(node, text);
    }
  }

  /** The change that an action is part of, with the node that it names, and its cause. */
  record Change(ChangeKind kind, String node, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.actions().of(this);
    }
  }

  /** Lists what an action can be part of. */
  enum ChangeKind {
    STARTS,
    RESTARTS,
    RESUMES,
    MOVES_FROM,
    MOVES_TO,
    IS_PROMOTED,
    ROLE_MOVES_FROM,
    ROLE_MOVES_TO,
    ENDS;

    /** States this with a node and a cause. */
    public Reason of(String node, Reason cause) {
      return new Change(this, node, cause);
    }
  }

  /** A resource got its node for one reason, and only its stickiness keeps it there. */
  record Started(Reason origin, Reason reason) implements Derived {
    @Override
    public String clause(Wording wording) {
      return wording.actions().of(this);
    }
  }
}
