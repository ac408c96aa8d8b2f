package dev.drover.scheduler.assessment;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.ClusterManagement;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.NodeWarning;
import dev.drover.model.fact.Online;
import dev.drover.model.fact.PacemakerConflict;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.TargetRole;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.FailureAssessment;
import dev.drover.model.plan.ResourceAssessment.OperationAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the cluster assessment that reports show. */
public final class AssessmentBuilder {
  private static final Comparator<Fence> FENCES_BY_REASON =
      Comparator.comparingInt(Fence::reasonRank)
          .thenComparingInt(Fence::historyPosition)
          .thenComparing(Fence::reason);

  private final DecisionInput decisionInput;
  private final EvaluatedHistories evaluatedHistories;
  private final ResourceStateBuilder stateBuilder;
  private final ValuesByResource<PrimitiveState> primitiveStates;

  /** The histories with a pending operation or a probe that could not run, by resource. */
  private final ValuesByResource<List<EvaluatedHistories.EvaluatedHistory>> historiesToShow =
      new ValuesByResource<>();

  private final Map<String, Role> targetRoles = new HashMap<>();
  private final Set<String> onlineNodes = new HashSet<>();

  public AssessmentBuilder(
      DecisionInput decisionInput,
      EvaluatedHistories evaluatedHistories,
      ResourceStateBuilder stateBuilder,
      ValuesByResource<PrimitiveState> primitiveStates) {
    this.decisionInput = decisionInput;
    this.evaluatedHistories = evaluatedHistories;
    this.stateBuilder = stateBuilder;
    this.primitiveStates = primitiveStates;
    for (EvaluatedHistories.EvaluatedHistory evaluatedHistory : evaluatedHistories.entries()) {
      if (evaluatedHistory.state().pendingTask() != null
          || evaluatedHistory.history().hasUnrunnableProbe()) {
        List<EvaluatedHistories.EvaluatedHistory> histories =
            historiesToShow.get(evaluatedHistory.resource(), new ArrayList<>(1));
        histories.add(evaluatedHistory);
        historiesToShow.put(evaluatedHistory.resource(), histories);
      }
    }
  }

  /** Builds the assessment from the rules' conclusions, without the problems of nodes. */
  public ClusterAssessment build(RuleSession session, boolean quorate) {
    for (TargetRole fact : session.facts(TargetRole.class)) {
      targetRoles.merge(fact.resource(), fact.role(), (a, b) -> a.compareTo(b) <= 0 ? a : b);
    }
    session.facts(Online.class).forEach(fact -> onlineNodes.add(fact.node()));
    List<ResourceAssessment> resources =
        decisionInput.resources().roots().stream().map(this::assess).toList();
    return new ClusterAssessment(
        quorate,
        managementMode(session),
        NodeAssessor.assess(decisionInput, onlineNodes, session),
        resources,
        List.of(),
        List.of());
  }

  /** Returns each distinct problem, with the nodes that have it. */
  public static List<NodeProblem> nodeProblems(RuleSession session, NodeTable nodes) {
    return groupByText(session.facts(NodeWarning.class).stream(), nodes);
  }

  /** Returns each distinct conflict with Pacemaker, with the nodes that have it. */
  public static List<NodeProblem> pacemakerConflicts(RuleSession session, NodeTable nodes) {
    return groupByText(
        session.facts(PacemakerConflict.class).stream()
            .map(conflict ->
                new NodeWarning(
                    conflict.node(),
                    conflict.text(),
                    conflict.command(),
                    ProblemId.PACEMAKER_CONFLICT,
                    conflict.remedy())),
        nodes);
  }

  private static List<NodeProblem> groupByText(Stream<NodeWarning> warnings, NodeTable nodes) {
    return warnings
        .collect(Collectors.groupingBy(NodeWarning::text, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(sameText -> nodeProblem(sameText, nodes))
        .toList();
  }

  private static NodeProblem nodeProblem(List<NodeWarning> sameText, NodeTable nodes) {
    return new NodeProblem(
        sameText.stream().map(warning -> nodes.nameOf(warning.node())).sorted().toList(),
        sameText.get(0).text(),
        sameText.get(0).command(),
        Objects.requireNonNullElse(sameText.get(0).id(), ProblemId.NODE_WARNING),
        sameText.get(0).remedy());
  }

  private static ManagementMode managementMode(RuleSession session) {
    List<String> modes =
        session.facts(ClusterManagement.class).stream().map(ClusterManagement::mode).toList();
    if (modes.isEmpty()) {
      return ManagementMode.NORMAL;
    }
    return modes.contains("maintenance") ? ManagementMode.MAINTENANCE : ManagementMode.STOP_ALL;
  }

  /** Returns the first of two reasons to fence a node. */
  public static Fence firstReason(Fence a, Fence b) {
    return FENCES_BY_REASON.compare(a, b) <= 0 ? a : b;
  }

  private ResourceAssessment assess(ScheduledResource resource) {
    List<ResourceAssessment> members = resource.members().stream().map(this::assess).toList();
    return resource.isPrimitive() ? assessPrimitive(resource) : assessCollective(resource, members);
  }

  private ResourceAssessment assessPrimitive(ScheduledResource resource) {
    PrimitiveState state = primitiveStates.get(resource, PrimitiveState.STOPPED);
    Map<String, Role> roles = new LinkedHashMap<>();
    state.roles().forEach((node, role) -> roles.put(nodeName(node), role));
    OperationAssessment pending = null;
    Map<String, Integer> failedProbes = new TreeMap<>();
    for (EvaluatedHistories.EvaluatedHistory evaluatedHistory :
        historiesToShow.get(resource, List.of())) {
      TaskName task = evaluatedHistory.state().pendingTask();
      if (task != null && (pending == null || pending.label() == null)) {
        pending = new OperationAssessment(task, nodeName(evaluatedHistory.history().node()));
      }
      for (RecordedResult result : evaluatedHistory.history().facts()) {
        if (result.isUnrunnableProbe() && onlineNodes.contains(evaluatedHistory.history().node())) {
          failedProbes.put(nodeName(evaluatedHistory.history().node()), result.rc());
        }
      }
    }
    String lockedTo = stateBuilder.shutdownLockNode(resource.id());
    return new ResourceAssessment(
        resource.id(),
        resource.baseName(),
        resource.kind(),
        resource.agent(),
        state.role(),
        resource.isRemoved(),
        state.managed(),
        state.maintenance(),
        state.blocked(),
        new FailureAssessment(
            state.failed(),
            stateBuilder.isFailureIgnored(resource.id()),
            state.stopIfFailed(),
            stateBuilder.failedOn(resource.id()).stream().map(this::nodeName).toList(),
            failedProbes),
        pending,
        isUnique(resource),
        isPromotable(resource),
        targetRoles.get(resource.id()),
        lockedTo == null ? null : nodeName(lockedTo),
        state.activeNodes().stream().map(this::nodeName).toList(),
        roles,
        evaluatedHistories.historyName(resource),
        List.of(),
        null,
        List.of());
  }

  private ResourceAssessment assessCollective(
      ScheduledResource resource, List<ResourceAssessment> members) {
    Role role =
        members.stream().map(ResourceAssessment::role).max(Role::compareTo).orElse(Role.STOPPED);
    List<String> activeOn =
        members.stream().flatMap(member -> member.activeOn().stream()).distinct().toList();
    Map<String, Integer> failedProbes = new TreeMap<>();
    members.forEach(member -> failedProbes.putAll(member.failures().probes()));
    boolean hasInstances = resource.cloneOptions() != null && resource.cloneOptions().max() > 0;
    return new ResourceAssessment(
        resource.id(),
        resource.baseName(),
        resource.kind(),
        null,
        role,
        resource.isRemoved(),
        !stateBuilder.isUnmanaged(resource.id()),
        stateBuilder.isInMaintenance(resource.id()),
        stateBuilder.isBlocked(resource.id()),
        new FailureAssessment(false, false, false, List.of(), failedProbes),
        null,
        isUnique(resource),
        isPromotable(resource),
        targetRoles.get(resource.id()),
        null,
        activeOn,
        Map.of(),
        null,
        hasInstances && resource.isClone() ? configuredNodeNames() : List.of(),
        decisionInput.assessBundle(resource.id()),
        members);
  }

  private List<String> configuredNodeNames() {
    Set<String> impliedNodes = decisionInput.impliedNodes();
    return decisionInput.nodes().entries().stream()
        .map(NodeTable.NodeEntry::name)
        .filter(name -> !impliedNodes.contains(name))
        .toList();
  }

  private String nodeName(String node) {
    return decisionInput.nodes().nameOf(node);
  }

  private static boolean isUnique(ScheduledResource resource) {
    ScheduledResource clone =
        resource.kind() == ResourceKind.BUNDLE ? resource : resource.enclosingClone();
    return clone == null || clone.cloneOptions() == null || clone.cloneOptions().globallyUnique();
  }

  private static boolean isPromotable(ScheduledResource resource) {
    ScheduledResource clone =
        resource.kind() == ResourceKind.BUNDLE ? resource : resource.enclosingClone();
    return clone != null && clone.cloneOptions() != null && clone.cloneOptions().promotable();
  }
}
