package dev.drover.scheduler.explanation;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.HeldWithoutFencing;
import dev.drover.model.fact.MustNotBePlaced;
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
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
  private final Decision decision;
  private final NodeObstacleFinder nodeObstacles;
  private final StartExplainer starts;
  private final PromotionExplainer promotions;
  private final Set<String> onlineNodes;

  /** The names without instance number of all primitives that certainly run. */
  private final Set<String> activeNames;

  StoppedResourceExplainer(ExplanationContext context) {
    this.context = context;
    this.decision = context.decision;
    this.nodeObstacles = new NodeObstacleFinder(context);
    this.starts = new StartExplainer(context);
    this.promotions = new PromotionExplainer(context, this);
    this.onlineNodes = findOnlineNodes(decision);
    this.activeNames =
        decision
            .assessment()
            .primitives()
            .filter(this::isActive)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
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
    return primitives
        .collect(
            Collectors.groupingBy(
                ResourceAssessment::baseName, LinkedHashMap::new, Collectors.toList()))
        .values();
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

    /** Returns the same reason with the former text of another one. */
    StopReason withFormerText(Reason former) {
      return new StopReason(reason.withFormerText(former.formerText()), isStarting, isDependent);
    }

    static StopReason starting(Reason reason) {
      return new StopReason(reason, true, false);
    }
  }

  BlockedActionExplainer blockedActions() {
    return new BlockedActionExplainer(context, this);
  }

  PromotionExplainer promotions() {
    return promotions;
  }

  /** Returns whether a primitive certainly runs. */
  boolean isActive(ResourceAssessment primitive) {
    return isActive(primitive, onlineNodes);
  }

  /** Puts the reason why a primitive does not run into a form that people can read. */
  StoppedResource describe(ResourceAssessment primitive, StopReason stopped) {
    return new StoppedResource(
        primitive.id(),
        activeNames.contains(primitive.baseName()) ? primitive.id() : primitive.baseName(),
        stopped.reason().text(),
        stopped.isStarting(),
        false);
  }

  /** Returns why a primitive does not run, in today's words and in those of release 0.2.0. */
  Stream<String> describeInBothWordings(ResourceAssessment primitive) {
    StopReason stopped = explain(primitive);
    StopReason former =
        new StopReason(
            Reason.of(stopped.reason().formerText()), stopped.isStarting(), stopped.isDependent());
    return Stream.of(stopped, former).map(each -> describe(primitive, each).sentence());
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
      return StopReason.stopped(Reason.of("its dependencies form a cycle"));
    }
    return findLostNode(primitive)
        .or(() -> findPendingStart(primitive))
        .or(() -> findRule(primitive).map(StopReason::stopped))
        .or(() -> findMissingNode(primitive, explained))
        .orElseGet(() -> blockedActions().explainStart(primitive, explained));
  }

  private static Optional<StopReason> findPendingStart(ResourceAssessment primitive) {
    return primitive.isStarting()
        ? Optional.of(
            StopReason.starting(
                Reason.of(
                    "its start on %s has not completed yet".formatted(primitive.pendingNode()))))
        : Optional.empty();
  }

  /**
   * Returns the reason if the resource may still run on a node that was lost. If it does not start
   * after the fencing of that node either, there is another reason.
   */
  private Optional<StopReason> findLostNode(ResourceAssessment primitive) {
    return decision.assessment().nodes().stream()
        .filter(node -> !node.online() && primitive.activeOn().contains(node.name()))
        .filter(
            node -> !isRecovered(primitive, node) || context.placedNode(primitive.id()).isPresent())
        .findFirst()
        .map(node -> explainLostNode(primitive, node));
  }

  /** Returns whether a lost node is fenced, or is a guest node whose container is stopped. */
  private boolean isRecovered(ResourceAssessment primitive, NodeAssessment node) {
    return context.isFenced(node)
        || (node.container() != null && context.findAction(primitive.id(), Task.STOP).isPresent());
  }

  private StopReason explainLostNode(ResourceAssessment primitive, NodeAssessment node) {
    StateReference reference = new StateReference(Kind.NODE, node.name(), "");
    if (context.isFenced(node)) {
      return StopReason.starting(new FencingExplainer(context).explainAwaited(node));
    }
    if (isRecovered(primitive, node)) {
      return StopReason.starting(
          Reason.of(
              "the guest node %s is lost, so %s has to be stopped first"
                  .formatted(node.name(), node.container())));
    }
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING) {
      return StopReason.stopped(
          new Reason(
                  "it was left running on %s, which has not returned".formatted(node.name()),
                  List.of(),
                  List.of(reference),
                  List.of())
              .withAdvice(List.of(FencingExplainer.confirmation(node))));
    }
    Optional<Object> obstacle = findFencingObstacle(primitive);
    String why =
        obstacle.map(fact -> ": " + context.wording.describe(fact)).orElse(" and is not fenced");
    return StopReason.stopped(
        new Reason(
                "it may still run on %s, which is lost%s".formatted(node.name(), why),
                obstacle.stream().toList(),
                List.of(reference),
                List.of())
            .reworded(
                "it may still run on %s, which is lost and is not fenced: %s"
                    .formatted(node.name(), new FencingExplainer(context).findObstacle(node)))
            .withAdvice(List.of(FencingExplainer.confirmation(node))));
  }

  private Optional<Object> findFencingObstacle(ResourceAssessment primitive) {
    return Stream.concat(
            rulesAbout(primitive, HeldWithoutFencing.class, HeldWithoutFencing::resource),
            context.conclusions.facts(Quorum.class).stream().filter(quorum -> !quorum.held()))
        .findFirst();
  }

  private <T> Stream<Object> rulesAbout(
      ResourceAssessment resource, Class<T> type, Function<T, String> resourceOf) {
    return context.conclusions.factsAbout(resource.id(), type, resourceOf).stream()
        .map(fact -> fact);
  }

  /** Returns the reason if a rule keeps the resource stopped on all nodes. */
  private Optional<Reason> findRule(ResourceAssessment primitive) {
    Stream<Object> limits =
        context
            .conclusions
            .factsAbout(primitive.id(), RoleLimit.class, RoleLimit::resource)
            .stream()
            .filter(limit -> limit.role() == Role.STOPPED)
            .map(limit -> limit);
    Stream<Object> bans =
        context.withAncestors(primitive.id()).stream()
            .flatMap(
                id ->
                    context
                        .conclusions
                        .factsAbout(id, ScoreOnAllNodes.class, ScoreOnAllNodes::resource)
                        .stream())
            .filter(score -> score.score().isMinusInfinity())
            .map(score -> score);
    Optional<Reason> rule =
        Stream.of(
                limits,
                rulesAbout(primitive, MustNotBePlaced.class, MustNotBePlaced::resource),
                rulesAbout(primitive, Stays.class, Stays::resource)
                    .filter(stays -> primitive.activeOn().isEmpty()),
                bans)
            .flatMap(facts -> facts)
            .map(context::explain)
            .findFirst();
    return primitive.removed()
        ? rule.map(reason -> reason.reworded(describeRemoved(primitive)))
        : rule;
  }

  private String describeRemoved(ResourceAssessment primitive) {
    ResourceAssessment outermost = context.outermost(primitive);
    return outermost.removed()
        ? "it is no longer configured"
        : "%s has no such instance%s"
            .formatted(
                outermost.id(),
                findOptions(outermost)
                    .map(options -> " (clone-max=%d)".formatted(options.max()))
                    .orElse(""));
  }

  /** Returns the limits of a clone. */
  Optional<CloneOptions> findOptions(ResourceAssessment clone) {
    return context
        .conclusions
        .factsAbout(clone.id(), CloneOptions.class, CloneOptions::resource)
        .stream()
        .findFirst();
  }

  /** Returns the reason if no node can run the resource. */
  private Optional<StopReason> findMissingNode(
      ResourceAssessment primitive, Set<String> explained) {
    if (context.placedNode(primitive.id()).isPresent()) {
      return Optional.empty();
    }
    List<NodeAssessment> usable =
        decision.assessment().nodes().stream().filter(context::isUsable).toList();
    Set<Colocation> colocations = new LinkedHashSet<>();
    usable.forEach(
        node -> nodeObstacles.findColocation(primitive.id(), node).ifPresent(colocations::add));
    for (Colocation colocation : colocations) {
      Optional<ResourceAssessment> stopped =
          colocation.score().isPositive()
              ? findStoppedPart(colocation.primary(), primitive)
              : Optional.empty();
      if (stopped.isPresent()) {
        return Optional.of(
            explainDependency(
                "%s, which must be on the same node, does not run",
                stopped.get(), NodeObstacleFinder.referencesTo(colocation), explained));
      }
    }
    Optional<Reason> onNodes = explainNodes(primitive);
    for (Colocation colocation : colocations) {
      Optional<StopReason> unpromoted =
          context.namesInConstraints(primitive.id()).contains(colocation.dependent())
              ? promotions.findMissingPrimary(colocation, explained)
              : Optional.empty();
      if (unpromoted.isPresent()) {
        return Optional.of(
            unpromoted.get().withFormerText(onNodes.orElse(unpromoted.get().reason())));
      }
    }
    return Optional.of(
        onNodes.map(StopReason::stopped).orElseGet(() -> explainUnplaced(primitive, explained)));
  }

  /** Explains a primitive that got no node, although no single node has an obstacle. */
  private StopReason explainUnplaced(ResourceAssessment primitive, Set<String> explained) {
    Reason unknown = starts.explainBlocked(primitive, Task.START);
    return blockedActions()
        .findBlocker(primitive, Task.START, explained)
        .orElseGet(
            () ->
                StopReason.stopped(
                    Optional.ofNullable(decision.placements().get(primitive.id()))
                        .map(ResourcePlacement::reason)
                        .map(unknown::reworded)
                        .orElse(unknown)));
  }

  private Optional<ResourceAssessment> findStoppedPart(String name, ResourceAssessment other) {
    List<ResourceAssessment> parts = context.primitivesNamed(name);
    return parts.stream().anyMatch(part -> context.placedNode(part.id()).isPresent())
        ? Optional.empty()
        : parts.stream().filter(part -> !part.id().equals(other.id())).findFirst();
  }

  /**
   * Explains a resource by another one that does not run.
   *
   * @param text a clause in which {@code %s} stands for the other resource
   */
  StopReason explainDependency(
      String text,
      ResourceAssessment other,
      List<StateReference> references,
      Set<String> explained) {
    StopReason further = explain(other, explained);
    String prefix = further.isDependent() ? "" : text.formatted(other.baseName()) + ": ";
    return new StopReason(
        new Reason(
                prefix + further.reason().text(), List.of(), references, List.of(further.reason()))
            .withFormerText(prefix + further.reason().formerText()),
        further.isStarting(),
        true);
  }

  /** Returns what keeps a primitive away from the nodes; empty if it could run on all of them. */
  Optional<Reason> explainNodes(ResourceAssessment primitive) {
    Map<String, Reason> reasons = new LinkedHashMap<>();
    for (NodeAssessment node : decision.assessment().nodes()) {
      nodeObstacles
          .find(primitive.id(), node)
          .ifPresent(reason -> reasons.put(node.name(), reason));
    }
    if (reasons.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(Reason.ofNodes(reasons, context));
  }
}
