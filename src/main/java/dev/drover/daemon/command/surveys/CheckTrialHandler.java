package dev.drover.daemon.command.surveys;

import dev.drover.change.CheckSelection;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.executor.check.CheckTrial;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceCheck;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.TryCheck;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.RunChecks;
import dev.drover.protocol.OperatorRequest.TryChangedChecks;
import dev.drover.scheduler.ExaminationPlanner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Has nodes run health checks once, and responds with the results. On the event loop only. */
public final class CheckTrialHandler {

  private static final int MAX_TRIALS = 100;
  private static final Duration TIMEOUT = CheckTrial.MAX_TIMEOUT.plusSeconds(5);

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final NodeSurvey survey;
  private final QueryThread queryThread;

  public CheckTrialHandler(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      NodeSurvey survey,
      QueryThread queryThread) {
    this.context = context;
    this.stored = stored;
    this.rules = rules;
    this.survey = survey;
    this.queryThread = queryThread;
  }

  /**
   * A check and where to run it.
   *
   * @param node null if there is no place
   */
  private record Place(ResourceCheck subject, @Nullable String node) {
    Question toQuestion() {
      return new Question(
          String.valueOf(node), new TryCheck(subject.resource(), subject.check().toOptions()));
    }
  }

  public void runConfigured(RunChecks command, LeaderCommandContext request) {
    Configuration configuration = request.state().configuration();
    List<ResourceCheck> checks =
        CheckSelection.select(configuration, command.resource(), command.check());
    String node = command.node();
    if (node == null) {
      runWhereActive(checks, configuration, request);
    } else {
      NameCheck.checkNode(configuration, node);
      run(checks.stream().map(check -> new Place(check, node)).toList(), request);
    }
  }

  public void tryChanged(TryChangedChecks command, LeaderCommandContext request) {
    Configuration after = stored.effective(stored.read(command.name(), command.text()), List.of());
    List<ResourceCheck> checks =
        ResourceCheck.changedBetween(request.state().configuration(), after);
    runWhereActive(checks, after, request);
  }

  private void runWhereActive(
      List<ResourceCheck> checks, Configuration configuration, LeaderCommandContext request) {
    ClusterState state = request.state();
    TransitionPlanner planner = rules.plannerForReports();
    Instant now = context.clock().instant();
    queryThread.compute(
        () ->
            findPlaces(
                checks, configuration, state, planner.plan(state, now).decision().assessment()),
        places -> run(places, request),
        request.respond());
  }

  private static List<Place> findPlaces(
      List<ResourceCheck> checks,
      Configuration configuration,
      ClusterState state,
      ClusterAssessment assessment) {
    List<Place> places = new ArrayList<>();
    for (ResourceCheck check : checks) {
      List<String> nodes;
      if (check.check().isExamination()) {
        nodes = nodesExamining(check, state);
      } else if (isNewNodeCheck(check.resource(), configuration, state)) {
        nodes = nodesInService(assessment);
      } else {
        nodes = nodesRunning(check, assessment);
      }
      nodes.forEach(node -> places.add(new Place(check, node)));
      if (nodes.isEmpty()) {
        places.add(new Place(check, null));
      }
    }
    return places;
  }

  /** Such a check needs no service, so it can be tried before its resource has started. */
  private static boolean isNewNodeCheck(String resource, Configuration after, ClusterState state) {
    return state.configuration().findResource(resource).isEmpty()
        && after
            .findResource(resource)
            .filter(found -> CheckConfig.NODE_AGENT.equals(found.agent()))
            .isPresent();
  }

  private static List<String> nodesExamining(ResourceCheck subject, ClusterState state) {
    return state.status().nodes().stream()
        .filter(NodeState::belongsToCluster)
        .filter(node ->
            subject
                .check()
                .examines(
                    ExaminationPlanner.rolesOn(node)
                        .getOrDefault(subject.resource(), Role.STOPPED)))
        .map(NodeState::name)
        .sorted()
        .toList();
  }

  private static List<String> nodesInService(ClusterAssessment assessment) {
    return assessment.nodes().stream()
        .filter(node -> node.online() && !node.standby())
        .map(NodeAssessment::name)
        .sorted()
        .toList();
  }

  private static List<String> nodesRunning(ResourceCheck subject, ClusterAssessment assessment) {
    return assessment
        .allResources()
        .filter(each -> each.baseName().equals(subject.resource()))
        .flatMap(each ->
            each.activeOn().stream()
                .filter(node ->
                    subject
                        .check()
                        .appliesTo(each.roles().getOrDefault(node, each.role()) == Role.PROMOTED)))
        .distinct()
        .sorted()
        .toList();
  }

  private void run(List<Place> places, LeaderCommandContext request) {
    List<String> answering = survey.answeringNodes();
    Map<Place, String> obstacles = new HashMap<>();
    List<Question> questions = new ArrayList<>();
    for (Place place : places) {
      String obstacle = findObstacle(place, answering, questions.size());
      if (obstacle == null) {
        questions.add(place.toQuestion());
      } else {
        obstacles.put(place, obstacle);
      }
    }
    survey.ask(
        questions,
        request.requestedBy(),
        TIMEOUT,
        answers ->
            request.respond(
                JsonResponse.of(
                    new CheckTrial.Batch(
                        places.stream().map(place -> resultAt(place, answers, obstacles)).toList(),
                        isLate(questions, answers) ? true : null))));
  }

  private static boolean isLate(List<Question> questions, Map<Question, CommandResponse> answers) {
    return questions.stream()
        .map(answers::get)
        .anyMatch(answer -> answer == null || answer.exitCode() == CommandResponse.UNAVAILABLE);
  }

  private @Nullable String findObstacle(Place place, List<String> answering, int questionCount) {
    String node = place.node();
    if (node == null) {
      String role = place.subject().check().settings().get("role");
      return role == null ? "the resource does not run" : "no instance has the role " + role;
    } else if (!answering.contains(node)) {
      return "the node is unreachable";
    }
    return questionCount < MAX_TRIALS ? null : "one command runs at most " + MAX_TRIALS + " checks";
  }

  private static CheckTrial resultAt(
      Place place, Map<Question, CommandResponse> answers, Map<Place, String> obstacles) {
    return Optional.ofNullable(answers.get(place.toQuestion()))
        .flatMap(answer -> JsonResponse.read(answer, CheckTrial.class))
        .orElseGet(() ->
            CheckTrial.skipped(
                place.subject().resource(),
                place.subject().check().name(),
                place.node(),
                obstacles.getOrDefault(place, "the node has not answered")));
  }
}
