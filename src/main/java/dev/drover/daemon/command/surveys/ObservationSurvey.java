package dev.drover.daemon.command.surveys;

import dev.drover.analysis.diagnosis.SingleNodeServices;
import dev.drover.analysis.diagnosis.UnitStarters;
import dev.drover.change.ObservationCollector;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.executor.UnitName;
import dev.drover.executor.systemd.UnitDefinitions;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Setting;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.FindingText;
import dev.drover.model.fact.MissingSecretFile;
import dev.drover.model.fact.WithoutReach;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.status.Autostarts;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest;
import dev.drover.protocol.MemberRequest.DescribeUnits;
import dev.drover.protocol.MemberRequest.FindAutostarted;
import dev.drover.protocol.MemberRequest.FindMissingAgents;
import dev.drover.protocol.MemberRequest.FindReadableSecrets;
import dev.drover.protocol.MemberRequest.HasReach;
import dev.drover.protocol.MemberRequest.NodeQuestion;
import dev.drover.protocol.MemberRequest.ReadMetadata;
import dev.drover.protocol.TypedResults;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.verification.Observations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists what the checks need to know from the nodes, and turns the answers into facts. */
public final class ObservationSurvey {
  /** Beyond this limit, the checks say that they are incomplete. */
  private static final int MAX_QUESTIONS = 300;

  private static final Duration COMPOSE_TIMEOUT = Duration.ofSeconds(15);

  private static final Set<String> UNIT_STANDARDS = Set.of("systemd", "service");

  private final List<String> nodes;
  private final List<Question> questions = new ArrayList<>();
  private final NodeFileSurvey nodeFiles = new NodeFileSurvey();

  /**
   * Creates a survey without questions.
   *
   * @param nodes the nodes that can answer
   */
  public ObservationSurvey(List<String> nodes) {
    this.nodes = nodes;
  }

  /** Adds the question whether the other member of a pair has {@code reach} addresses. */
  public void askAboutReach(SiteConfiguration site) {
    if (site.members().size() == 2) {
      site.memberNames().stream()
          .filter(member -> !member.equals(site.node()))
          .filter(nodes::contains)
          .forEach(member -> ask(member, new HasReach(member)));
    }
  }

  /** Adds the question which of some services start at boot. */
  public void askAboutBoot(Set<String> services) {
    if (!services.isEmpty()) {
      nodes.forEach(
          node -> ask(node, new FindAutostarted(node, services.stream().sorted().toList())));
    }
  }

  /**
   * Adds the questions whether some agents are installed, and about their units, metadata and
   * secret files.
   */
  public void askAboutAgents(Configuration configuration, Predicate<String> isWanted) {
    ObservationCollector all = new ObservationCollector(configuration);
    List<String> wanted = all.agents().stream().filter(isWanted).toList();
    if (!wanted.isEmpty()) {
      nodes.forEach(node -> ask(node, new FindMissingAgents(wanted)));
    }
    List<String> units =
        wanted.stream()
            .filter(ObservationSurvey::isUnit)
            .map(ObservationSurvey::unitOf)
            .distinct()
            .toList();
    for (String node : nodes) {
      for (int i = 0; i < units.size(); i += UnitDefinitions.MAX_UNITS) {
        List<String> some = units.subList(i, Math.min(units.size(), i + UnitDefinitions.MAX_UNITS));
        ask(node, new DescribeUnits(node, some));
      }
    }
    askAboutMetadata(all.agentsWithMetadata().stream().filter(isWanted).toList());
    var files = secretFiles(configuration).map(Setting::value).toList();
    if (!wanted.isEmpty() && !files.isEmpty()) {
      nodes.forEach(node -> ask(node, new FindReadableSecrets(files)));
    }
  }

  /** Adds the questions about the nodes' files for the resources that have some agents. */
  public void askAboutNodeFiles(Configuration configuration, Predicate<String> isWanted) {
    nodeFiles.ask(configuration, isWanted, nodes);
  }

  /** Returns how long the answers may take. Compose is slow to start. */
  public Duration timeout() {
    return nodeFiles.questions().isEmpty() ? NodeSurvey.TIMEOUT : COMPOSE_TIMEOUT;
  }

  private static Stream<Setting> secretFiles(Configuration configuration) {
    return ConfigurationSettings.list(configuration).stream()
        .filter(setting -> Secrets.isFileReference(setting.name(), setting.value()));
  }

  void askAboutMetadata(List<String> agents) {
    for (String node : nodes) {
      for (String agent : agents) {
        ask(node, new ReadMetadata(agent));
      }
    }
  }

  static String agentOf(Question question) {
    return question.request() instanceof ReadMetadata metadata ? metadata.agent() : "";
  }

  private void ask(String node, NodeQuestion request) {
    questions.add(new Question(node, request));
  }

  private static boolean isUnit(String agent) {
    return UNIT_STANDARDS.contains(AgentId.parse(agent).standard());
  }

  private static String unitOf(String agent) {
    return UnitName.complete(AgentId.parse(agent).type());
  }

  /**
   * Limits each kind of question, except for the inventory: only an agent that all nodes lack is
   * rejected.
   */
  public List<Question> questions() {
    Map<Class<?>, Integer> counts = new HashMap<>();
    return Stream.concat(questions.stream(), nodeFiles.questions().stream())
        .filter(each ->
            each.request() instanceof FindMissingAgents
                || counts.merge(each.request().getClass(), 1, Integer::sum) <= MAX_QUESTIONS)
        .toList();
  }

  /** Evaluates the answers for a configuration. */
  public Observations evaluate(
      Map<Question, CommandResponse> answers, Configuration configuration, SiteConfiguration site) {
    ObservationCollector collector = new ObservationCollector(configuration);
    collector.addSite(site);
    Set<String> silentNodes = new TreeSet<>();
    for (Question question : questions) {
      CommandResponse answer = answers.get(question);
      if (answer != null) {
        add(question, answer, configuration, collector);
      } else if (question.request() instanceof HasReach) {
        collector.addUnchecked("the reach addresses of " + question.node() + ": no answer");
      } else if (question.request() instanceof FindReadableSecrets) {
        collector.addUnchecked("the secret files on " + question.node() + ": no answer");
      } else if (!(question.request() instanceof ReadMetadata)) {
        silentNodes.add(question.node());
      }
    }
    nodeFiles.evaluate(answers, configuration, collector);
    List<String> unreachable =
        configuration.nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> !nodes.contains(node))
            .toList();
    if (!unreachable.isEmpty()) {
      collector.addUnchecked(
          "the agents and units on %s: unreachable".formatted(FindingText.names(unreachable)));
    }
    if (!silentNodes.isEmpty()) {
      collector.addUnchecked(
          "the units on %s: no answer from systemd".formatted(FindingText.names(silentNodes)));
    }
    return collector.collect("no node has reported metadata");
  }

  private static void add(
      Question question,
      CommandResponse answer,
      Configuration configuration,
      ObservationCollector collector) {
    String node = question.node();
    MemberRequest request = question.request();
    if (request instanceof FindMissingAgents) {
      InstalledAgentInventory.readMissingAgents(answer)
          .forEach((agent, similar) -> collector.addMissing(agent, node, similar));
    } else if (request instanceof ReadMetadata metadata) {
      collector.addMetadata(metadata.agent(), answer.text());
    } else if (request instanceof FindAutostarted) {
      Map<String, Autostarts> found = Map.of(node, TypedResults.autostartsIn(answer));
      SingleNodeServices.startedAtBoot(configuration, found).forEach(collector::addFact);
      new UnitStarters(configuration).findUnguarded(found).forEach(collector::addFact);
    } else if (request instanceof HasReach) {
      if (!Boolean.parseBoolean(answer.text())) {
        collector.addFact(new WithoutReach(node));
      }
    } else if (request instanceof FindReadableSecrets secrets) {
      secretFiles(configuration)
          .filter(each -> secrets.references().contains(each.value()))
          .filter(each -> answer.text().lines().noneMatch(each.value()::equals))
          .map(each -> new MissingSecretFile(each.owner().name(), node, each.name()))
          .forEach(collector::addFact);
    } else {
      UnitDefinitions units = new UnitDefinitions(answer.text());
      Set<String> guarded = GuardedUnits.of(configuration).keySet();
      for (String agent : collector.agents().stream().filter(ObservationSurvey::isUnit).toList()) {
        for (String resource : collector.resourcesOf(agent)) {
          units
              .describe(unitOf(agent), resource, node)
              .map(unit -> unit.withGuard(guarded.contains(resource)))
              .ifPresent(collector::addFact);
        }
      }
    }
  }
}
