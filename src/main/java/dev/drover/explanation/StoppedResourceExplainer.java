package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.AgentId;
import dev.drover.model.Grouping;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.HeldWithoutFencing;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.Quorum;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.ScoreOnAllNodes;
import dev.drover.model.fact.Stays;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment.Replica;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out why a primitive does not run.
 *
 * <p>The questions follow the way of a decision: may the resource run at all, has it a node, and
 * can it start there? The first obstacle is the reason.
 */
final class StoppedResourceExplainer {
  private final ExplanationContext context;

  StoppedResourceExplainer(ExplanationContext context) {
    this.context = context;
  }

  /**
   * Returns the primitives that should run and do not. Of a clone, each configured primitive needs
   * only one active instance, since the others may have no node of their own. If none is active,
   * the result contains the first one that has a node, or else the first one.
   */
  static List<ResourceAssessment> findStopped(Decision decision) {
    Set<String> onlineNodes = findOnlineNodes(decision);
    List<ResourceAssessment> stopped = new ArrayList<>();
    for (ResourceAssessment root : decision.assessment().resources()) {
      for (List<ResourceAssessment> instances : groupInstances(root)) {
        if (instances.stream().noneMatch(instance -> isActive(instance, onlineNodes))) {
          instances.stream()
              .filter(StoppedResourceExplainer::shouldRun)
              .min(Comparator.comparing(instance -> !hasNode(decision, instance)))
              .ifPresent(stopped::add);
        }
      }
    }
    return stopped;
  }

  private static boolean hasNode(Decision decision, ResourceAssessment primitive) {
    ResourcePlacement placement = decision.placements().get(primitive.id());
    return placement != null && placement.node() != null && placement.nextRole().isActive();
  }

  /**
   * Returns the instances of each primitive in a resource. The containers of a bundle count as
   * instances of one primitive. Their addresses and connections are left out, because without them
   * the containers or the resource inside cannot run either.
   */
  private static Collection<List<ResourceAssessment>> groupInstances(ResourceAssessment root) {
    BundleAssessment bundle = root.bundle();
    if (bundle == null) {
      return groupByName(root.primitives());
    }
    Set<String> containers =
        bundle.replicas().stream().map(Replica::container).collect(Collectors.toSet());
    List<List<ResourceAssessment>> instances = new ArrayList<>();
    instances.add(
        root.members().stream().filter(member -> containers.contains(member.id())).toList());
    instances.addAll(
        groupByName(
            root.members().stream()
                .filter(member -> member.kind() == ResourceKind.CLONE)
                .flatMap(ResourceAssessment::primitives)));
    return instances;
  }

  private static Collection<List<ResourceAssessment>> groupByName(
      Stream<ResourceAssessment> primitives) {
    return primitives.collect(Grouping.by(ResourceAssessment::baseName)).values();
  }

  static Set<String> findOnlineNodes(Decision decision) {
    return decision.assessment().nodes().stream()
        .filter(NodeAssessment::online)
        .map(NodeAssessment::name)
        .collect(Collectors.toSet());
  }

  /** Members use a fencing device wherever it runs, and even if it does not run. */
  private static boolean shouldRun(ResourceAssessment primitive) {
    AgentId agent = primitive.agent();
    return !primitive.removed()
        && primitive.targetRole() != Role.STOPPED
        && (agent == null || !agent.isFenceDevice());
  }

  static boolean isActive(ResourceAssessment primitive, Set<String> onlineNodes) {
    return !primitive.isStarting() && primitive.activeOn().stream().anyMatch(onlineNodes::contains);
  }

  /**
   * States why a primitive does not run.
   *
   * @param isStarting whether it starts without any change
   * @param isDependent whether the reason is another resource. Of a chain of resources that depend
   *     on each other, the sentence names only the last one.
   */
  record StopReason(Reason reason, boolean isStarting, boolean isDependent) {
    static StopReason stopped(Reason reason) {
      return new StopReason(reason, false, false);
    }

    static StopReason starting(Reason reason) {
      return new StopReason(reason, true, false);
    }
  }

  /** Returns the first sentence about a primitive that does not run. */
  Answer answer(ResourceAssessment primitive) {
    StopReason stopped = explain(primitive);
    String subject = context.hasActiveInstance(primitive) ? primitive.id() : primitive.baseName();
    Optional<NodeAssessment> toBeFenced =
        findLostNodes(primitive).filter(node -> isRecovered(primitive, node)).findFirst();
    if (stopped.isStarting()) {
      State state = toBeFenced.isPresent() ? State.MAY_STILL_RUN : State.STARTING;
      return new Answer(subject, state, List.of(), stopped.reason(), false);
    }
    boolean mayStillRun =
        (stopped.reason().bare() instanceof Via via && via.link() == Link.MAY_STILL_RUN)
            || (stopped.reason().bare() instanceof Reason.About about
                && about.topic() == Topic.LEFT_RUNNING);
    Optional<Reason> unknown =
        mayStillRun
            ? Optional.of(stopped.reason())
            : toBeFenced
                .map(node -> addFencing(primitive, node, stopped.reason()))
                .or(() -> addUnfencedNode(primitive, stopped.reason()));
    State state = unknown.isPresent() ? State.UNKNOWN : State.STOPPED;
    return new Answer(subject, state, List.of(), unknown.orElse(stopped.reason()), true);
  }

  private Reason addFencing(ResourceAssessment primitive, NodeAssessment lost, Reason obstacles) {
    return obstacles.find(Reason.NeedsFencing.class).isPresent()
        ? obstacles
        : new Pair(explainLostNode(primitive, lost).reason(), Joint.ASIDE, obstacles);
  }

  /** Without fencing, the rules assume that a lost node runs nothing. Nobody has confirmed that. */
  private Optional<Reason> addUnfencedNode(ResourceAssessment primitive, Reason obstacles) {
    return context
        .past
        .findLastNode(primitive)
        .flatMap(context::nodeNamed)
        .filter(node -> !node.online() && context.fencing.isDisabled())
        .filter(node -> context.reportOf(node).filter(NodeState::wasLost).isPresent())
        .map(node ->
            new Pair(
                Link.MAY_STILL_RUN.to(node.name(), context.fencing.findObstacle(node)),
                Joint.ASIDE,
                obstacles));
  }

  /** Returns the same for reports. */
  StoppedResource describe(ResourceAssessment primitive) {
    Answer answer = answer(primitive);
    return new StoppedResource(
        primitive.id(),
        answer.subject(),
        Sentences.reasonOf(answer, context.style),
        !answer.needsChange(),
        false,
        answer.isUncertain());
  }

  /** Returns the reason why a primitive does not run, and other ones that are true as well. */
  Stream<Reason> findAll(ResourceAssessment primitive) {
    return findAll(primitive, explain(primitive).reason());
  }

  private Stream<Reason> findAll(ResourceAssessment primitive, Reason first) {
    boolean isPlaced = context.placedNode(primitive.id()).isPresent();
    Stream<Reason> ofProvider =
        first.bare() instanceof Via via
                && (via.link() == Link.STARTS_FIRST || via.link() == Link.PRIMARY_STOPPED)
            ? context.primitivesNamed(via.name()).stream()
                .limit(1)
                .flatMap(other -> findAll(other, via.reason()))
                .map(each -> via.link().to(via.name(), each))
            : Stream.empty();
    return Stream.of(
            Stream.of(first),
            ofProvider,
            findRule(primitive).stream(),
            explainNodes(primitive, false).filter(reason -> !isPlaced).stream(),
            context.findStart(primitive.id()).map(context.blocked::explainWaiting).stream(),
            Stream.of(context.blocked.explainDirectly(primitive, Role.STARTED))
                .filter(reason -> isPlaced && !context.isRunningSoon(primitive)))
        .flatMap(reasons -> reasons);
  }

  /** Returns why a primitive does not run. */
  StopReason explain(ResourceAssessment primitive) {
    return explain(primitive, new HashSet<>());
  }

  /**
   * Returns why a primitive does not run.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  StopReason explain(ResourceAssessment primitive, Set<String> explained) {
    if (!explained.add(primitive.id())) {
      return StopReason.stopped(Condition.CYCLE);
    }
    return findLostNode(primitive)
        .or(() ->
            Optional.ofNullable(primitive.pendingNode())
                .filter(node -> primitive.isStarting())
                .map(node -> StopReason.starting(Topic.START_PENDING.of(node))))
        .or(() ->
            findRule(primitive)
                .map(rule ->
                    StopReason.stopped(primitive.removed() ? explainRemoved(primitive) : rule)))
        .or(() -> findMissingNode(primitive, explained))
        .orElseGet(() -> context.blocked.explainStart(primitive, explained));
  }

  /**
   * Returns the reason if the resource may still run on a node that was lost. If it does not start
   * after the fencing of that node either, there is another reason.
   */
  private Optional<StopReason> findLostNode(ResourceAssessment primitive) {
    return findLostNodes(primitive)
        .filter(
            node -> !isRecovered(primitive, node) || context.placedNode(primitive.id()).isPresent())
        .findFirst()
        .map(node -> explainLostNode(primitive, node));
  }

  private Stream<NodeAssessment> findLostNodes(ResourceAssessment primitive) {
    return context.decision.assessment().nodes().stream()
        .filter(node -> !node.online() && primitive.activeOn().contains(node.name()));
  }

  /** Returns whether a lost node is fenced, or is a guest node whose container is stopped. */
  private boolean isRecovered(ResourceAssessment primitive, NodeAssessment node) {
    return context.isFenced(node)
        || (node.container() != null && context.findAction(primitive.id(), Task.STOP).isPresent());
  }

  private StopReason explainLostNode(ResourceAssessment primitive, NodeAssessment node) {
    if (isRecovered(primitive, node)) {
      return StopReason.starting(
          context.isFenced(node)
              ? context.fencing.explain(node, true)
              : Relation.GUEST_LOST.of(node.name(), String.valueOf(node.container())));
    }
    Stream<Object> obstacles =
        Stream.concat(
            context.factsAbout(
                primitive.id(), HeldWithoutFencing.class, HeldWithoutFencing::resource),
            context.conclusions.facts(Quorum.class).stream().filter(quorum -> !quorum.held()));
    boolean isLost =
        context.reportOf(node).filter(context.trace.state()::awaitsLostMember).isPresent();
    Reason reason =
        node.leftRunningCondition() != RecoveryWaitCondition.NOTHING && !isLost
            ? Topic.LEFT_RUNNING.of(node.name())
            : Link.MAY_STILL_RUN
                .to(node.name(), context.fencing.findObstacle(node))
                .citing(obstacles.limit(1).toList());
    return StopReason.stopped(
        new Reason.Cited(
            reason,
            List.of(),
            List.of(new StateReference(Kind.NODE, node.name(), "")),
            context.fencing.findConfirmation(node)));
  }

  /** Returns the reason if a rule keeps the resource stopped on all nodes. */
  private Optional<Reason> findRule(ResourceAssessment primitive) {
    String id = primitive.id();
    return Stream.of(
            context
                .applyingTo(id, RoleLimit.class, RoleLimit::resource)
                .filter(limit -> limit.role() == Role.STOPPED),
            context.applyingTo(id, MustNotBePlaced.class, MustNotBePlaced::resource),
            context.holds.ofNode(id).filter(stays -> primitive.activeOn().isEmpty()),
            context
                .applyingTo(id, ScoreOnAllNodes.class, ScoreOnAllNodes::resource)
                .filter(score -> score.score().isMinusInfinity()),
            context.holds.ofUnplaced(id).filter(stays -> primitive.activeOn().isEmpty()))
        .<Object>flatMap(found -> found)
        .findFirst()
        .map(fact ->
            fact instanceof Stays
                ? context.past.addStop(context.facts.explain(fact), primitive)
                : context.facts.explain(fact))
        .map(reason -> context.responses.addTo(reason, primitive));
  }

  private Reason explainRemoved(ResourceAssessment primitive) {
    ResourceAssessment outermost = context.outermost(primitive);
    Reason surplus = Topic.NO_SUCH_INSTANCE.of(outermost.id());
    return outermost.removed()
        ? Condition.REMOVED
        : context
            .optionsOf(outermost)
            .map(options -> surplus.by("clone-max", options.max()))
            .orElse(surplus);
  }

  /** Returns the reason if no node can run the resource. */
  private Optional<StopReason> findMissingNode(
      ResourceAssessment primitive, Set<String> explained) {
    if (context.placedNode(primitive.id()).isPresent()) {
      return Optional.empty();
    }
    Set<String> names = context.namesInConstraints(primitive.id());
    List<Colocation> needs =
        context.decision.assessment().nodes().stream()
            .filter(context::isUsable)
            .flatMap(node -> context.obstacles.findColocation(primitive.id(), node).stream())
            .filter(colocation ->
                colocation.score().isPositive() && names.contains(colocation.dependent()))
            .distinct()
            .toList();
    for (Colocation need : needs) {
      Optional<ResourceAssessment> part =
          findStoppedPart(need.primary(), primitive).or(() -> findMissingMember(need, primitive));
      if (part.isPresent()) {
        List<StateReference> cited = NodeObstacleFinder.referencesTo(need);
        return Optional.of(
            avoidCircle(
                explainDependency(Link.PRIMARY_STOPPED, part.get(), cited, explained), primitive));
      }
    }
    return needs.stream()
        .flatMap(need -> context.promotions.findMissingPrimary(need, explained).stream())
        .findFirst()
        .or(() ->
            explainNodes(primitive, true).map(found -> preferBlocker(found, primitive, explained)))
        .or(() -> context.blocked.findBlocker(primitive, Role.STARTED, explained))
        .or(() ->
            Optional.ofNullable(context.decision.placements().get(primitive.id()))
                .map(ResourcePlacement::reason)
                .map(reason -> StopReason.stopped(Topic.QUOTED.of(reason))));
  }

  /** A member whose failures have banned its whole group is the cause itself. */
  private StopReason avoidCircle(StopReason byPrimary, ResourceAssessment primitive) {
    boolean isCause =
        byPrimary
            .reason()
            .all()
            .anyMatch(each ->
                each instanceof Via via
                    && via.link() == Link.MEMBER_BANNED
                    && via.name().equals(primitive.baseName()));
    return isCause
        ? explainNodes(primitive, true).map(StopReason::stopped).orElse(byPrimary)
        : byPrimary;
  }

  /**
   * A resource that cannot start leaves its room to others, so their use of it is not the cause.
   */
  private StopReason preferBlocker(
      Reason obstacles, ResourceAssessment primitive, Set<String> explained) {
    return obstacles
        .find(Shortage.class)
        .flatMap(shortage ->
            context.blocked.findBlocker(primitive, Role.STARTED, new HashSet<>(explained)))
        .filter(blocker -> !blocker.isStarting())
        .orElse(StopReason.stopped(obstacles));
  }

  private Optional<ResourceAssessment> findStoppedPart(String name, ResourceAssessment other) {
    List<ResourceAssessment> parts = context.primitivesNamed(name);
    return parts.stream().anyMatch(part -> context.placedNode(part.id()).isPresent())
        ? Optional.empty()
        : parts.stream().filter(part -> !part.id().equals(other.id())).findFirst();
  }

  /** Returns the stopped member of a group, if the members that run do not satisfy a colocation. */
  private Optional<ResourceAssessment> findMissingMember(
      Colocation need, ResourceAssessment dependent) {
    List<ResourceAssessment> parts = context.primitivesNamed(need.primary());
    boolean isBannedBesideGroup =
        parts.stream()
            .flatMap(part -> context.placedNode(part.id()).flatMap(context::nodeNamed).stream())
            .allMatch(node ->
                context.obstacles.findColocation(dependent.id(), node).equals(Optional.of(need)));
    if (!isBannedBesideGroup) {
      return Optional.empty();
    }
    return groupByName(parts.stream()).stream()
        .flatMap(instances -> findStoppedPart(instances.get(0).baseName(), dependent).stream())
        .findFirst();
  }

  /** Explains a resource by another one that does not run. */
  StopReason explainDependency(
      Link link, ResourceAssessment other, List<StateReference> references, Set<String> explained) {
    if (explained.stream().anyMatch(id -> InstanceName.primitiveOf(id).equals(other.baseName()))) {
      return StopReason.stopped(Condition.CYCLE.referringTo(references));
    }
    Optional<ResourceAssessment> next =
        context.nextInChain(other, explained.size(), member -> !context.isRunningSoon(member));
    StopReason further =
        next.map(found -> explain(found, explained))
            .orElse(StopReason.stopped(Condition.LONG_CHAIN));
    Reason reason =
        further.isDependent()
            ? further.reason()
            : link.to(next.orElse(other).baseName(), further.reason());
    return new StopReason(reason.referringTo(references), further.isStarting(), true);
  }

  /**
   * Returns what keeps a primitive away from the nodes; empty if it could run on all of them.
   *
   * @param keepsEvents whether users' rules, fencing and a lack of capacity count even if they cite
   *     nothing
   */
  Optional<Reason> explainNodes(ResourceAssessment primitive, boolean keepsEvents) {
    Map<String, Reason> reasons = new LinkedHashMap<>();
    for (NodeAssessment node : context.decision.assessment().nodes()) {
      context
          .obstacles
          .find(primitive.id(), node)
          .map(reason -> new PromotionObstacleFinder(context).addMark(reason, primitive, node))
          .ifPresent(reason -> reasons.put(node.name(), reason));
    }
    Reason obstacles = context.obstacles.combine(primitive, reasons, keepsEvents);
    Reason all =
        context.trace.scores().isUndecided(primitive.id())
            ? new Pair(Condition.SEARCH_INCOMPLETE, Joint.ASIDE, obstacles)
            : obstacles;
    return all.find(Shortage.class)
        .map(shortage -> all.advising(findRemedy(primitive, all).of(primitive.baseName())))
        .or(() -> reasons.isEmpty() ? Optional.empty() : Optional.of(all));
  }

  /** A higher priority helps only against a resource whose priority is not lower yet. */
  private RemedyKind findRemedy(ResourceAssessment primitive, Reason obstacles) {
    int own = priorityOf(primitive);
    boolean hasRival =
        obstacles
            .all()
            .flatMap(each -> each instanceof Shortage lack ? lack.users().stream() : Stream.empty())
            .flatMap(user -> context.primitivesNamed(user).stream())
            .anyMatch(user -> priorityOf(user) >= own);
    return hasRival ? RemedyKind.FREE_CAPACITY : RemedyKind.ADD_CAPACITY;
  }

  private int priorityOf(ResourceAssessment primitive) {
    return context
        .applyingTo(primitive.id(), Priority.class, Priority::resource)
        .mapToInt(Priority::value)
        .max()
        .orElse(0);
  }
}
