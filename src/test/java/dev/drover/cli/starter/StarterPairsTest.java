package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.ResourceConfig;
import dev.drover.policy.Sweeps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Adds each starter to the file of each other one. */
@Tag(TestLevel.SWEEPS)
class StarterPairsTest {
  /** In each, {@code #} is 1 in the earlier service, and 2 in the added one. */
  private static final List<String> KINDS =
      List.of(
          "service --unit web# --address 192.0.2.1#/24 --check-url http://127.0.0.1:808#/up",
          "service --unit compose:/srv/wiki# --disk /dev/sdb# --mount-point /srv/data#",
          "service --unit report#.timer",
          "service --unit mail# --drbd r# --mount-point /srv/data# --on ash,elm",
          "proxy --unit proxy# --address 192.0.2.1#/24",
          "postgresql --major-version 15 --replication synchronous --address 192.0.2.1#/24",
          "icon --unit signer# --follower-unit follower# --rpc-port 900# --data-directory /srv/icon# --remote-signer",
          "cometbft --unit signer# --follower-unit follower# --rpc-port 900# --data-directory /srv/comet#"
              + " --remote-signer --address 192.0.2.1#/24",
          "ethereum --unit signer# --beacon-unit beacon# --execution-unit execution# --beacon-port 900#"
              + " --metrics-port 910# --remote-signer");

  private static final String PAIR =
      " --node ash,elm --ipmi ash=admin@192.0.2.201 --ipmi elm=admin@192.0.2.202";
  private static final String THREE = PAIR + " --node oak --ipmi oak=admin@192.0.2.203";

  private static final String FAULTS =
      """
      Feature: Faults
        Scenario: Each node is lost or taken out of service
          Given the cluster in "cluster.yaml"
          %s
          When 1 minute passes
          Then node "ash" is online
          When node "ash" loses power
          Then node "ash" was fenced
          When node "ash" comes up
          And 10 minutes pass
          Then node "ash" is online
          When node "elm" goes into standby
          And 10 minutes pass
          Then node "elm" was not fenced
      """;
  private static final Pattern ACTION =
      Pattern.compile("Resource action: ([\\w-]+)\\S* +((?:start|stop|promote|demote) on \\w+)");

  @TempDir Path folder;

  /** The sample has each kind once as the earlier service, and once as the added one. */
  static Stream<Arguments> pairs() {
    List<Arguments> pairs = new ArrayList<>();
    for (int first = 0; first < KINDS.size(); first++) {
      for (int second = 0; second < KINDS.size(); second++) {
        String machines = (first + second / 2) % 2 == 0 ? PAIR : THREE;
        if (Sweeps.IS_EXHAUSTIVE || second == (first + 4) % KINDS.size()) {
          pairs.add(
              Arguments.of(
                  KINDS.get(first).replace("#", "1") + machines,
                  KINDS.get(second).replace("#", "2")));
        }
      }
    }
    return pairs.stream();
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void earlierServiceDecidesAsBefore(String earlier, String added) throws Exception {
    CommandResult.run("config init " + earlier, "--output-dir", folder).expect(0);
    Path file = folder.resolve("cluster.yaml");
    String before = Files.readString(file);
    Map<String, List<String>> decisions = simulateFaults(before);

    CommandResult result = CommandResult.run("config init " + added, "--name=next", "--add", file);

    if (earlier.startsWith("postgresql") && added.startsWith("postgresql")) {
      assertThat(result.expect(64)).contains("`db` already has the");
      assertThat(file).hasContent(before);
      return;
    }
    result.expect(0);
    assertThat(Files.readAllLines(file)).containsSubsequence(before.lines().toList());
    assertThat(simulateFaults(before)).isNotEmpty().isEqualTo(decisions);
    CommandResult.run("cluster verify --strict", file).expect(0);
    CommandResult.run(
            "test --strict", folder.resolve("cluster.feature"), folder.resolve("next.feature"))
        .expect(0);
  }

  /** Returns what the present file does with each service of an earlier text. */
  private Map<String, List<String>> simulateFaults(String earlierText) throws Exception {
    List<String> services = namesIn(earlierText);
    List<String> scores =
        Stream.of("db", "disk", "next", "next-disk")
            .filter(namesIn(Files.readString(folder.resolve("cluster.yaml")))::contains)
            .map(
                "And before the cluster starts, the start of \"%1$s\" sets \"master-%1$s\" to \"9\""
                    ::formatted)
            .toList();
    Path feature = folder.resolve("faults.feature");
    Files.writeString(feature, FAULTS.formatted(String.join("\n", scores)));
    Map<String, List<String>> actions = new TreeMap<>();
    ACTION
        .matcher(CommandResult.run("simulate --output-as=text", feature).expect(0))
        .results()
        .filter(found -> services.contains(found.group(1)))
        .forEach(found ->
            actions
                .computeIfAbsent(found.group(1), first -> new ArrayList<>())
                .add(found.group(2)));
    // Instances on different nodes act in any order.
    actions.values().forEach(list -> list.sort((a, b) -> nodeOf(a).compareTo(nodeOf(b))));
    return actions;
  }

  private static String nodeOf(String action) {
    return action.substring(action.lastIndexOf(' '));
  }

  private static List<String> namesIn(String text) throws Exception {
    return ClusterFileReader.read(text, "cluster.yaml")
        .configuration()
        .allResources()
        .filter(each -> each.agent() != null && !each.agent().isFenceDevice())
        .map(ResourceConfig::id)
        .toList();
  }
}
