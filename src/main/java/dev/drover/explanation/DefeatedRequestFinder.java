package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.fact.LacksTicket;
import dev.drover.model.fact.LeftAsIs;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.TicketUnusable;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.DefeatedRequest.Kind;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what operators have asked for with what a decision does, and names the holds behind the
 * differences. It needs no rule, so no policy can disable it.
 */
final class DefeatedRequestFinder {
  /** A primitive on a node. */
  private record Instance(String id, String node) {}

  /**
   * A request that a primitive leaves its node, or only the promoted role there.
   *
   * @param target the node of a move; otherwise null
   */
  private record Request(Kind kind, boolean isOnlyPromotion, @Nullable NodeAssessment target) {
    static Request of(Kind kind) {
      return new Request(kind, false, null);
    }

    static Request ofRole(Kind kind) {
      return new Request(kind, true, null);
    }
  }

  /** What the primitives have in common that one sentence reports. */
  private record Defeat(Request request, String outermost, String node, String hold) {}

  private final Decision decision;
  private final Configuration configuration;

  /** Takes another decision, so it is called only if a request may be defeated. */
  private final Supplier<ExplanationContext> context;

  private final Map<String, NodeAssessment> onlineNodes = new HashMap<>();
  private final Map<String, List<LocationConstraint>> locations = new HashMap<>();
  private final Set<Instance> leaving = new HashSet<>();
  private final Set<Instance> demoted = new HashSet<>();
  private final Map<Defeat, List<String>> primitivesByDefeat = new LinkedHashMap<>();
  private final boolean mayDefeatTicket;

  DefeatedRequestFinder(
      Decision decision, Configuration configuration, Supplier<ExplanationContext> context) {
    this.decision = decision;
    this.configuration = configuration;
    this.context = context;
    this.mayDefeatTicket =
        !configuration.tickets().isEmpty()
            && !decision.assessment().primitives().allMatch(ResourceAssessment::managed);
  }

  List<DefeatedRequest> find() {
    decision.assessment().nodes().stream()
        .filter(node -> node.online() && node.uncleanReason() == null)
        .forEach(node -> onlineNodes.put(node.name(), node));
    for (LocationConstraint location : configuration.locations()) {
      if (location.resource() != null && location.node() != null) {
        locations.computeIfAbsent(location.resource(), first -> new ArrayList<>()).add(location);
      }
    }
    decision.transition().executedActions().forEach(this::readAction);
    decision.assessment().resources().forEach(root -> visit(root, root, List.of()));
    return primitivesByDefeat.entrySet().stream()
        .map(each -> describe(each.getKey(), each.getValue()))
        .toList();
  }

  private void readAction(Action action) {
    if (action.resource() == null || action.node() == null) {
      return;
    }
    Instance instance = new Instance(action.resource(), action.node());
    if (action.task() == Task.STOP) {
      leaving.add(instance);
    } else if (action.task() == Task.DEMOTE) {
      demoted.add(instance);
    }
  }

  private void visit(
      ResourceAssessment resource, ResourceAssessment root, List<LocationConstraint> inherited) {
    List<LocationConstraint> applying = new ArrayList<>(inherited);
    applying.addAll(locations.getOrDefault(resource.baseName(), List.of()));
    resource.members().forEach(member -> visit(member, root, applying));
    AgentId agent = resource.agent();
    // Members use a fencing device wherever it runs.
    if (resource.kind() != ResourceKind.PRIMITIVE || (agent != null && agent.isFenceDevice())) {
      return;
    }
    for (String name : resource.activeOn()) {
      NodeAssessment node = onlineNodes.get(name);
      if (node == null) {
        continue;
      }
      for (Request request : findRequests(resource, root, node, applying)) {
        if (!isFulfilled(request, resource, name)) {
          findHold(request, resource)
              .map(hold -> new Defeat(request, root.baseName(), name, Sentences.clause(hold)))
              .ifPresent(defeat ->
                  primitivesByDefeat
                      .computeIfAbsent(defeat, first -> new ArrayList<>())
                      .add(resource.id()));
        }
      }
    }
  }

  private Set<Request> findRequests(
      ResourceAssessment primitive,
      ResourceAssessment root,
      NodeAssessment node,
      List<LocationConstraint> applying) {
    Set<Request> requests = new LinkedHashSet<>();
    if (primitive.targetRole() == Role.STOPPED) {
      requests.add(Request.of(Kind.STOP));
    } else if (primitive.targetRole() == Role.UNPROMOTED) {
      requests.add(Request.ofRole(Kind.DEMOTION));
    }
    if (decision.assessment().management() == ManagementMode.STOP_ALL) {
      requests.add(Request.of(Kind.STOP_ALL));
    }
    if (node.standby()) {
      requests.add(Request.of(Kind.STANDBY));
    }
    for (LocationConstraint location : applying) {
      boolean isOnlyPromotion = location.role() == Role.PROMOTED;
      if (node.name().equals(location.node()) && Score.MINUS_INFINITY.equals(location.score())) {
        requests.add(new Request(Kind.BAN, isOnlyPromotion, null));
      }
      findTarget(location, primitive, root)
          .ifPresent(target -> requests.add(new Request(Kind.MOVE, isOnlyPromotion, target)));
    }
    if (mayDefeatTicket) {
      findTicketRequests(primitive.id()).forEach(requests::add);
    }
    return requests;
  }

  /** Returns the usable node to which a command has moved a primitive that is not there yet. */
  private Optional<NodeAssessment> findTarget(
      LocationConstraint location, ResourceAssessment primitive, ResourceAssessment root) {
    NodeAssessment target = onlineNodes.get(location.node());
    if (target == null
        || target.standby()
        || !Score.INFINITY.equals(location.score())
        || !LocationConstraint.isMadeByCommand(location.id())) {
      return Optional.empty();
    }
    boolean hasArrived =
        root.primitives()
            .filter(each -> each.baseName().equals(primitive.baseName()))
            .filter(each -> location.role() != Role.PROMOTED || each.role() == Role.PROMOTED)
            .anyMatch(each -> each.activeOn().contains(target.name()));
    return hasArrived ? Optional.empty() : Optional.of(target);
  }

  /** With {@code loss-policy: freeze}, a revocation asks for no stop. */
  private Stream<Request> findTicketRequests(String id) {
    ExplanationContext known = context.get();
    List<LacksTicket> lacking =
        known.factsAbout(id, LacksTicket.class, LacksTicket::resource).toList();
    if (lacking.isEmpty()) {
      return known
          .applyingTo(id, PromotionNotAllowed.class, PromotionNotAllowed::resource)
          .flatMap(limit -> known.conclusions.sources(limit, TicketUnusable.class))
          .map(ticket -> Request.ofRole(Kind.TICKET));
    }
    return lacking.stream()
        .filter(lack -> !(lack.revoked() && lack.policy().equals("freeze")))
        .map(lack -> new Request(Kind.TICKET, lack.isForPromotion(), null));
  }

  /** A restart in place does not count. */
  private boolean isFulfilled(Request request, ResourceAssessment primitive, String node) {
    Instance instance = new Instance(primitive.id(), node);
    ResourcePlacement next = decision.placements().get(primitive.id());
    boolean isPlacedHere = next != null && node.equals(next.node());
    if (!request.isOnlyPromotion()) {
      return leaving.contains(instance) && !isPlacedHere;
    }
    boolean isPromotedAgain = next != null && isPlacedHere && next.nextRole() == Role.PROMOTED;
    return primitive.roles().get(node) != Role.PROMOTED
        || (demoted.contains(instance) && !isPromotedAgain);
  }

  private Optional<Reason> findHold(Request request, ResourceAssessment primitive) {
    ExplanationContext known = context.get();
    String id = primitive.id();
    Stream<Stays> holds =
        request.isOnlyPromotion() ? known.holds.ofRole(id) : known.holds.ofNode(id);
    return Stream.concat(holds, known.factsAbout(id, LeftAsIs.class, LeftAsIs::resource))
        .findFirst()
        .map(known.facts::explain)
        .or(() -> findPin(request, primitive))
        .or(() ->
            Optional.ofNullable(request.target())
                .flatMap(target -> known.obstacles.find(id, target))
                .filter(obstacle -> obstacle.all().anyMatch(DefeatedRequestFinder::citesHold)));
  }

  private Optional<Reason> findPin(Request request, ResourceAssessment primitive) {
    ExplanationContext known = context.get();
    return known
        .factsAbout(primitive.id(), Pinned.class, Pinned::resource)
        .filter(pin -> !request.isOnlyPromotion() || pin.role() == Role.PROMOTED)
        .findFirst()
        .map(pin ->
            known.facts.findOwnRule(pin).isPresent()
                ? known.facts.explain(pin)
                : known.blocked.explainStop(primitive));
  }

  private static boolean citesHold(Reason reason) {
    return reason instanceof Reason.Occupied
        || (reason instanceof Reason.About about && about.topic() == Reason.Topic.HELD_BY_RULE)
        || (reason instanceof Reason.Cited cited
            && cited.facts().stream().anyMatch(Stays.class::isInstance));
  }

  private static DefeatedRequest describe(Defeat defeat, List<String> primitives) {
    Request request = defeat.request();
    List<String> names = primitives.stream().map(InstanceName::primitiveOf).distinct().toList();
    String asked =
        switch (request.kind()) {
          case STOP -> "being disabled";
          case STOP_ALL -> "stop-all-resources";
          case DEMOTION -> "target-role=Unpromoted";
          case STANDBY -> "the standby";
          case BAN -> "the ban";
          case MOVE -> "the move to " + Objects.requireNonNull(request.target()).name();
          case TICKET -> "the lack of a ticket";
          case SIGNING -> throw new IllegalArgumentException("no hold defeats a handover");
        };
    String sentence =
        "%s %s %s on %s despite %s: %s"
            .formatted(
                String.join(", ", names),
                names.size() == 1 ? "stays" : "stay",
                request.isOnlyPromotion() ? "promoted" : "active",
                defeat.node(),
                asked,
                defeat.hold());
    return new DefeatedRequest(
        request.kind(), defeat.outermost(), defeat.node(), List.copyOf(primitives), sentence);
  }
}
