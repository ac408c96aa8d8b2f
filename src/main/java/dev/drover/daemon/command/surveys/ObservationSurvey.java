package dev.drover.daemon.command.surveys;

import static dev.drover.daemon.execution.AgentQuestionHandler.SECRETS_COMMAND;

import dev.drover.change.ObservationCollector;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.diagnosis.SingleNodeServices;
import dev.drover.daemon.diagnosis.UnitStarters;
import dev.drover.daemon.execution.AgentQuestionHandler;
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
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.verification.Observations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists what the checks need to know from the nodes, and turns the answers into facts. */
public final class ObservationSurvey {
  /** Beyond this limit, the checks say that they are incomplete. */
  private static final int MAX_QUESTIONS = 300;

  private static final Set<String> UNIT_STANDARDS = Set.of("systemd", "service");

  private final List<String> nodes;
  private final List<Question> questions = new ArrayList<>();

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
          .forEach(
              member -> addQuestionAbout(List.of(), member, AgentQuestionHandler.REACH_COMMAND));
    }
  }

  /** Adds the question which of some services start at boot. */
  public void askAboutBoot(Set<String> services) {
    if (!services.isEmpty()) {
      nodes.forEach(
          node -> addQuestionAbout(services, node, AgentQuestionHandler.AUTOSTART_COMMAND));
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
      nodes.forEach(
          node ->
              questions.add(
                  new Question(node, InstalledAgentInventory.COMMAND, asArguments(wanted))));
    }
    List<String> units =
        wanted.stream()
            .filter(ObservationSurvey::isUnit)
            .map(ObservationSurvey::unitOf)
            .distinct()
            .toList();
    for (String node : nodes) {
      for (int i = 0; i < units.size(); i += UnitDefinitions.MAX_UNITS) {
        addQuestionAbout(
            units.subList(i, Math.min(units.size(), i + UnitDefinitions.MAX_UNITS)),
            node,
            AgentQuestionHandler.UNITS_COMMAND);
      }
    }
    askAboutMetadata(all.agentsWithMetadata().stream().filter(isWanted).toList());
    var files = asArguments(secretFiles(configuration).map(Setting::value).toList());
    if (!wanted.isEmpty() && !files.isEmpty()) {
      nodes.forEach(node -> questions.add(new Question(node, SECRETS_COMMAND, files)));
    }
  }

  private static Stream<Setting> secretFiles(Configuration configuration) {
    return ConfigurationSettings.list(configuration).stream()
        .filter(setting -> Secrets.isFileReference(setting.name(), setting.value()));
  }

  void askAboutMetadata(List<String> agents) {
    for (String node : nodes) {
      for (String agent : agents) {
        Map<String, String> arguments = Map.of(AgentQuestionHandler.AGENT, agent);
        questions.add(new Question(node, AgentQuestionHandler.METADATA_COMMAND, arguments));
      }
    }
  }

  static String agentOf(Question question) {
    return question.arguments().getOrDefault(AgentQuestionHandler.AGENT, "");
  }

  private void addQuestionAbout(Collection<String> services, String node, String command) {
    Map<String, String> arguments = asArguments(services);
    arguments.put(AgentQuestionHandler.NODE, node);
    questions.add(new Question(node, command, arguments));
  }

  private static Map<String, String> asArguments(Collection<String> names) {
    Map<String, String> arguments = new TreeMap<>();
    names.forEach(name -> arguments.put(name, ""));
    return arguments;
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
    Map<String, Integer> counts = new HashMap<>();
    return questions.stream()
        .filter(
            each ->
                each.command().equals(InstalledAgentInventory.COMMAND)
                    || counts.merge(each.command(), 1, Integer::sum) <= MAX_QUESTIONS)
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
      } else if (question.command().equals(AgentQuestionHandler.REACH_COMMAND)) {
        collector.addUnchecked("the reach addresses of " + question.node() + ": no answer");
      } else if (question.command().equals(SECRETS_COMMAND)) {
        collector.addUnchecked("the secret files on " + question.node() + ": no answer");
      } else if (!question.command().equals(AgentQuestionHandler.METADATA_COMMAND)) {
        silentNodes.add(question.node());
      }
    }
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
          "the units on %s: no answer from systemd, or from a daemon of release 0.2.0"
              .formatted(FindingText.names(silentNodes)));
    }
    return collector.collect("no node has reported metadata");
  }

  private static void add(
      Question question,
      CommandResponse answer,
      Configuration configuration,
      ObservationCollector collector) {
    String node = question.node();
    switch (question.command()) {
      case InstalledAgentInventory.COMMAND ->
          InstalledAgentInventory.readMissingAgents(answer)
              .forEach((agent, similar) -> collector.addMissing(agent, node, similar));
      case AgentQuestionHandler.METADATA_COMMAND ->
          collector.addMetadata(agentOf(question), answer.text());
      case AgentQuestionHandler.AUTOSTART_COMMAND -> {
        Map<String, List<String>> lines = Map.of(node, answer.text().lines().toList());
        SingleNodeServices.startedAtBoot(configuration, lines).forEach(collector::addFact);
        new UnitStarters(configuration).findUnguarded(lines).forEach(collector::addFact);
      }
      case AgentQuestionHandler.REACH_COMMAND -> {
        if (!Boolean.parseBoolean(answer.text())) {
          collector.addFact(new WithoutReach(node));
        }
      }
      case SECRETS_COMMAND ->
          secretFiles(configuration)
              .filter(each -> question.arguments().containsKey(each.value()))
              .filter(each -> answer.text().lines().noneMatch(each.value()::equals))
              .map(each -> new MissingSecretFile(each.owner().name(), node, each.name()))
              .forEach(collector::addFact);
      default -> {
        UnitDefinitions units = new UnitDefinitions(answer.text());
        for (String agent :
            collector.agents().stream().filter(ObservationSurvey::isUnit).toList()) {
          for (String resource : collector.resourcesOf(agent)) {
            units.describe(unitOf(agent), resource, node).ifPresent(collector::addFact);
          }
        }
      }
    }
  }
}
