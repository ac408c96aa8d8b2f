package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ObservationCollector;
import dev.drover.cli.Drover;
import dev.drover.format.InputException;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.simulator.scenario.InitialStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands that findings suggest, as an operator would, and judges the result. */
final class SuggestionFollower {
  /** What the operator puts in place of a word in capitals. */
  private static final Map<String, String> CHOICES =
      Map.of(
          "DEVICE",
          "spare",
          "AGENT",
          "fence_test",
          "RESOURCE",
          "site",
          "ADDRESS",
          "192.0.2.77",
          "KEY_ADDRESS",
          "hx" + "a".repeat(40),
          "FILE",
          "/srv/file",
          "DIRECTORY",
          "/srv/data",
          "LENGTH",
          "24",
          "VALUE",
          "5");

  private static final Pattern PLACEHOLDER = Pattern.compile(String.join("|", CHOICES.keySet()));

  /** What only a CIB can have. */
  enum Change {
    /** Pacemaker's defaults. */
    CIB,
    NO_NODES
  }

  private final Path file;
  private final Set<String> followedRules = ConcurrentHashMap.newKeySet();

  SuggestionFollower(Path folder) {
    file = folder.resolve("cluster.yaml");
  }

  /** Verifies a file. Metadata among the reports count for the agent of {@code off-a}. */
  static List<Finding> verify(String text, List<Object> reported) throws InputException {
    ClusterState state = ClusterFileReader.read(text, "c.yaml");
    if (reported.contains(Change.CIB)) {
      state = new ClusterState(state.configuration().withFileDefaults(null), state.status());
    }
    if (reported.contains(Change.NO_NODES)) {
      state =
          InitialStatus.unseen(
              new ClusterState(state.configuration().withNodes(List.of()), state.status()));
    }
    ObservationCollector collector = new ObservationCollector(state.configuration());
    for (Object report : reported) {
      if (report instanceof AgentMetadata metadata) {
        collector.addMetadata("stonith:fence_apc", metadata);
        collector.addMetadata("ocf:drover:pgsql-rejoin", metadata);
      } else if (!(report instanceof Change)) {
        collector.addFact(report);
      }
    }
    return SafeCluster.verify(state, collector.collect("")).findings();
  }

  /** Requires that the commands remove the finding, and cause no other warning. */
  void follow(Finding finding, String text, List<Object> reported)
      throws InputException, IOException {
    List<String> known = verify(text, reported).stream().map(Finding::check).toList();
    List<String> authors =
        suggestingRules()
            .filter(rule -> rule.checkIds().contains(finding.check()))
            .map(RuleDescription::name)
            .filter(SafeCluster.LATEST_RULES.get()::contains)
            .toList();
    String after = run(finding.commands(), prepare(finding, text));
    assertThat(verify(after, reported))
        .as("findings after %s", finding.command())
        .noneMatch(each ->
            each.check().equals(finding.check()) && each.subject().equals(finding.subject()))
        .allMatch(
            each -> known.contains(each.check()) || each.severity() == Finding.Severity.ADVICE);
    // If several rules have fired, it is unknown whose command this was.
    if (authors.size() == 1) {
      followedRules.addAll(authors);
    }
  }

  /** Requires that whatever survived a fault before the commands still does. */
  void compareFailovers(Finding finding, String text) throws InputException, IOException {
    String before = prepare(finding, text);
    String after = run(finding.commands(), before);
    List<String> devices = finding.command().contains("level") ? devicesOf(after) : List.of();
    assertThat(Failovers.of(after, devices))
        .as("failovers after %s", finding.command())
        .isNotEmpty()
        .containsAll(Failovers.of(before, devices));
  }

  /** Creates the device that a remedy asks for before its commands. */
  private static String prepare(Finding finding, String text) {
    return finding.command().containsAll(List.of("level", "DEVICE"))
        ? withSpareDevice(text, finding.subject())
        : text;
  }

  /** Requires a case for each rule that suggests a command, and that no remedy hides one. */
  void checkCoverage() {
    assertThat(
            suggestingRules()
                .map(RuleDescription::name)
                .filter(name -> !followedRules.contains(name)))
        .as("rules whose command no case follows")
        .isEmpty();
    assertThat(
            SafeCluster.RULES.catalogue().rules().stream()
                .filter(rule -> !rule.checkIds().isEmpty() && rule.text().contains("run `drover"))
                .map(RuleDescription::name))
        .as("rules that should use withCommand")
        .isEmpty();
  }

  private static Stream<RuleDescription> suggestingRules() {
    return SafeCluster.RULES.catalogue().rules().stream()
        .filter(rule -> rule.text().contains(".withCommand"));
  }

  private static String withSpareDevice(String text, String node) {
    String device =
        "{primitive: spare, agent: 'stonith:fence_test', parameters: {pcmk_host_list: %s}}"
            .formatted(node);
    return text.replace("constraints:", "  - " + device + "\nconstraints:");
  }

  private static List<String> devicesOf(String text) throws InputException {
    return FencingTargetOptions.allOf(ClusterFileReader.read(text, "c.yaml").configuration())
        .stream()
        .map(FencingTargetOptions::id)
        .toList();
  }

  private synchronized String run(List<List<String>> commands, String text) throws IOException {
    Files.writeString(file, text);
    for (List<String> command : commands) {
      List<String> words = new ArrayList<>(command.subList(1, command.size()));
      words.replaceAll(
          word -> PLACEHOLDER.matcher(word).replaceAll(found -> CHOICES.get(found.group())));
      words.addAll(List.of("-f", file.toString()));
      if (words.contains("create") || words.contains("update")) {
        words.add("--force"); // the agents of this machine must not matter
      }
      StringWriter output = new StringWriter();
      PrintWriter out = new PrintWriter(output, true);
      assertThat(Drover.run(out, out, words.toArray(String[]::new)))
          .as("%s: %s", command, output)
          .isZero();
    }
    return Files.readString(file);
  }
}
