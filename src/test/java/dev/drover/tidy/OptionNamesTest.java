package dev.drover.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.OptionCatalogue;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an option means is for the rules to say: Java knows it by name only where it is read. */
@Tag(TestLevel.LINT)
class OptionNamesTest {
  private static final Path MAIN = Path.of("src/main/java/dev/drover");

  /** Where options are read, written or shown. */
  private static final List<String> READERS =
      List.of(
          "format/",
          "devices/FencingDeviceReader.java",
          "fencing/device/",
          "simulator/reader/",
          "model/config/",
          // reads the keys of a check, of which one has the name of an operation's option
          "model/CheckOptions.java",
          "model/guard/",
          "model/signer/",
          // says which settings nothing reads
          "verification/settings/",
          // typed views of a fact's options, for rules and mechanism alike
          "model/fact/Operation.java",
          // the attribute of a recorded history has the option's name
          "model/status/ResourceHistory.java",
          // the demo shows people which line to edit
          "cli/demo/DemoFolder.java",
          // a field in the JSON of the status has the option's name
          "cli/console/ServiceStateFinder.java",
          // metrics show them under the names of Pacemaker's exporter
          "daemon/metrics/ClusterMetrics.java",
          // metrics show the thresholds, and a forecast is outdated when one is reached
          "scheduler/conditions/MigrationThresholds.java",
          // explanations name the option that the rules have read
          "explanation/",
          // nothing is decided about alert agents, so only their caller reads their options
          "daemon/alerts/AlertSender.java",
          // commands that change them in a configuration
          "change/edit/",
          "cli/configuration/",
          // options that older members cannot read from a cluster file
          "daemon/command/check/ClusterFileCheck.java",
          // which settings operators with fewer rights may change
          "change/OperatingSettings.java",
          "daemon/command/routing/CommandPermissions.java",
          // a clone with one instance runs on one node, whatever the rules decide
          "analysis/diagnosis/SingleNodeServices.java",
          // the safety checks judge what the rules have decided, so they must not ask the rules
          "controller/gate/ActivationLimits.java",
          "simulator/OrderCheck.java",
          "simulator/QuorumCheck.java",
          "simulator/SafetyChecks.java",
          // the turns of a pair must stay apart, whichever rules each member has
          "controller/FencingTurns.java",
          // which settings are stops, and so outlast a file
          "state/StopOption.java",
          // a migration reads and writes Pacemaker's options, and previews the end of maintenance
          "cli/migration/",
          "setup/pacemaker/",
          "daemon/command/changes/MigrationHandler.java",
          // a new watchdog level is rejected before the rules see its configuration
          "daemon/command/check/WatchdogLevelCheck.java",
          // without fencing, a new node needs no device, and a pair has no power fencing
          "daemon/execution/FencingService.java");

  /** Names that mean other things as well: tasks, verbs, keys of other files. */
  private static final Set<String> ORDINARY_WORDS =
      Set.of(
          "container",
          "description",
          "enabled",
          "image",
          "interval",
          "maintenance",
          "name",
          "network",
          "notify",
          "options",
          "port",
          "range",
          "role",
          "score",
          "standby",
          "timeout");

  @Test
  void javaBelowTheReadersNamesNoOption() throws IOException {
    Set<String> names =
        OptionCatalogue.load().all().stream()
            .flatMap(
                option -> Stream.concat(Stream.of(option.name()), option.formerNames().stream()))
            .filter(name -> !ORDINARY_WORDS.contains(name))
            .map(name -> '"' + name + '"')
            .collect(Collectors.toCollection(TreeSet::new));
    assertTrue(names.contains("\"migration-threshold\""), () -> "no options known: " + names);
    List<String> found = new ArrayList<>();
    for (Path file : sources()) {
      String text = Files.readString(file);
      names.stream()
          .filter(text::contains)
          .forEach(name -> found.add(MAIN.relativize(file) + " names " + name));
    }
    assertEquals(List.of(), found);
  }

  @Test
  void eachExceptionIsOne() {
    assertEquals(
        List.of(), READERS.stream().filter(path -> !Files.exists(MAIN.resolve(path))).toList());
  }

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(MAIN)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .filter(file -> READERS.stream().noneMatch(MAIN.relativize(file).toString()::startsWith))
          .sorted()
          .toList();
    }
  }
}
