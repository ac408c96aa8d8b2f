package dev.drover.analysis.diagnosis;

import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.IneligibilityAttribute;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the services that have one copy, or no primary, because nodes are not eligible. */
public final class EligibilityProblems {
  private final ClusterState state;
  private final Decision decision;

  /**
   * A primitive for which some node is not eligible.
   *
   * @param service the outermost resource
   */
  private record Marked(
      String service, String primitive, List<ResourceAssessment> instances, List<String> nodes) {
    boolean runsOn(String node) {
      return instances.stream().anyMatch(each -> each.activeOn().contains(node));
    }

    boolean isPromotedOn(String node) {
      return instances.stream().anyMatch(each -> each.roles().get(node) == Role.PROMOTED);
    }
  }

  public EligibilityProblems(ClusterState state, Decision decision) {
    this.state = state;
    this.decision = decision;
  }

  /** Returns a warning for each service whose latest data may be on its primary only. */
  public List<ClusterProblem> findSingleCopies() {
    return findMarked().flatMap(marked -> findSingleCopy(marked).stream()).toList();
  }

  private Optional<ClusterProblem> findSingleCopy(Marked marked) {
    List<String> primaries = onlineNodes().filter(marked::isPromotedOn).toList();
    List<String> others = candidates(marked).filter(node -> !primaries.contains(node)).toList();
    if (primaries.size() != 1
        || others.isEmpty()
        || !marked.nodes.containsAll(others)
        || others.stream().anyMatch(node -> isMarkedOnlyAsUnmanaged(marked, node))) {
      return Optional.empty();
    }
    String primary = primaries.get(0);
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.SINGLE_COPY,
            marked.service,
            "%s has only one copy, on %s: %s not eligible for promotion, so nothing takes over if %2$s fails"
                .formatted(marked.primitive, primary, ProblemText.namesWith(others, "is", "are")),
            RemedyKind.AWAIT_ELIGIBILITY.of(ProblemText.join(others))));
  }

  /** Returns a problem, or a more precise one if it is that marks leave a service no primary. */
  ClusterProblem explain(ClusterProblem problem) {
    if (!problem.id().equals(ProblemId.RESOURCE_NOT_PROMOTED.text())) {
      return problem;
    }
    return findMarked()
        .filter(marked -> marked.service.equals(problem.subject()))
        .flatMap(marked -> findWait(marked).stream())
        .findFirst()
        .orElse(problem);
  }

  private Optional<ClusterProblem> findWait(Marked marked) {
    List<String> remaining = onlineNodes().filter(marked::runsOn).toList();
    if (remaining.isEmpty()
        || !marked.nodes.containsAll(remaining)
        || remaining.stream().anyMatch(marked::isPromotedOn)) {
      return Optional.empty();
    }

    // The last primary has no mark, and may be online without an instance.
    List<String> eligible =
        decision.assessment().nodes().stream()
            .map(NodeAssessment::name)
            .filter(node -> !marked.nodes.contains(node) && !isKeptFrom(marked, node))
            .toList();
    String cause;
    Remedy safeStep;
    if (eligible.isEmpty()) {
      cause = "no node is eligible, because none is known to have the latest data";
      safeStep = RemedyKind.FIND_LATEST_DATA.of();
    } else {
      cause =
          "waits for %s: %s not eligible, and may lack the latest data"
              .formatted(
                  String.join(" or ", eligible), ProblemText.namesWith(remaining, "is", "are"));
      safeStep = RemedyKind.RETURN_PRIMARY.of(marked.primitive);
    }
    return Optional.of(
        ClusterProblem.error(
            ProblemId.RESOURCE_NOT_PROMOTED,
            marked.service,
            "%s is not promoted, and %s".formatted(marked.service, cause),
            safeStep.followedBy(acceptLoss(marked.primitive, remaining))));
  }

  /** Of several nodes, the operator must choose one. */
  private static Remedy acceptLoss(String primitive, List<String> nodes) {
    return RemedyKind.ACCEPT_LOST_DATA.of(nodes.size() == 1 ? nodes.get(0) : "NODE", primitive);
  }

  /** Such a standby may well be streaming, and the maintenance is reported anyway. */
  private boolean isMarkedOnlyAsUnmanaged(Marked marked, String node) {
    return findAttribute(node, IneligibilityAttribute.of(marked.primitive))
        .filter(IneligibilityAttribute.UNMANAGED::equals)
        .isPresent();
  }

  private Optional<String> findAttribute(String node, String name) {
    return state
        .status()
        .findNode(node)
        .map(found -> found.attributes().get(name))
        .or(() ->
            state
                .configuration()
                .findNode(node)
                .map(found -> SettingSet.combine(found.attributes()).get(name)));
  }

  private Stream<Marked> findMarked() {
    return decision.assessment().resources().stream()
        .filter(root -> !root.removed())
        .flatMap(this::findMarked);
  }

  private Stream<Marked> findMarked(ResourceAssessment service) {
    Configuration configuration = state.configuration();
    return service
        .primitives()
        .filter(ResourceAssessment::promotable)
        .collect(Grouping.by(ResourceAssessment::baseName))
        .entrySet()
        .stream()
        .map(each ->
            new Marked(
                service.id(),
                each.getKey(),
                each.getValue(),
                IneligibilityAttribute.findMarkedNodes(configuration, each.getKey())))
        .filter(marked -> !marked.nodes.isEmpty());
  }

  private Stream<String> onlineNodes() {
    return decision.assessment().nodes().stream()
        .filter(NodeAssessment::online)
        .map(NodeAssessment::name);
  }

  /** Leaves out the unmarked nodes that are available, and still get no instance. */
  private Stream<String> candidates(Marked marked) {
    return decision.assessment().nodes().stream()
        .filter(node ->
            marked.nodes.contains(node.name())
                || !node.online()
                || node.standby()
                || marked.runsOn(node.name())
                || isPlacedOn(marked, node.name()))
        .map(NodeAssessment::name)
        .filter(node -> !isKeptFrom(marked, node));
  }

  /** Whether the file limits the service to other nodes. The agent marks such a node too. */
  private boolean isKeptFrom(Marked marked, String node) {
    return state.configuration().locations().stream()
        .filter(each -> !LocationConstraint.isMadeByCommand(each.id()) && each.role() == null)
        .filter(each -> marked.service.equals(each.resource()) && node.equals(each.node()))
        .flatMap(each -> Stream.ofNullable(each.score()))
        .anyMatch(Score::isMinusInfinity);
  }

  private boolean isPlacedOn(Marked marked, String node) {
    return marked.instances.stream()
        .flatMap(instance -> Stream.ofNullable(decision.placements().get(instance.id())))
        .anyMatch(placement -> node.equals(placement.node()));
  }
}
