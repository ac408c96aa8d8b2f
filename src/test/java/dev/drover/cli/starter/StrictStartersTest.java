package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each unedited starter passes {@code verify}, {@code test} and {@code explore}, with
 * the limit on the downtime that its next steps give.
 */
@Tag(TestLevel.SWEEPS)
class StrictStartersTest {
  private static final String ADDRESS = " --address 192.0.2.10/24";
  private static final String CHECK = " --check-url http://127.0.0.1:8080/up";
  private static final String PAIR =
      " --node elm,ash --ipmi ash=admin@192.0.2.201 --ipmi elm=admin@192.0.2.202";
  private static final String OUTLETS =
      " --fence ash=fence_apc,ip=192.0.2.211,username=apc,plug=1 --fence elm=fence_apc,ip=192.0.2.211,username=apc,plug=2";
  private static final List<String> SHARED_POWER = List.of("fencing-shares-power");

  @TempDir Path folder;

  static Stream<String> kinds() {
    return Stream.of(
        "icon" + ValidatorOptions.ICON,
        "cometbft --remote-signer --data-directory /var/lib/cometbft/data" + ADDRESS,
        "ethereum" + ValidatorOptions.ETHEREUM,
        "postgresql --major-version 15 --replication asynchronous" + ADDRESS,
        "postgresql --major-version 15 --replication strict" + ADDRESS,
        "postgresql --major-version 15 --continue-alone" + ADDRESS,
        "proxy" + ADDRESS + CHECK,
        "service --unit gitea --drbd r0 --mount-point /var/lib/gitea --on ash,elm" + ADDRESS,
        "service --unit gitea --disk /dev/disk/by-label/gitea --mount-point /var/lib/gitea"
            + ADDRESS
            + CHECK);
  }

  static Stream<String> sampleOfKinds() {
    return Sweeps.IS_EXHAUSTIVE
        ? Stream.concat(
            kinds(), Stream.of("service --unit report.timer", "service --unit compose:wiki"))
        : Stream.of("service --unit gitea" + ADDRESS);
  }

  /** Returns names that are hard to sort, or that mean something in YAML. */
  static Stream<String> unusualNodes() {
    Stream<String> all = Stream.of("null,010", "node10,node9", "B,a", "proxy.example.org,no");
    return Sweeps.IS_EXHAUSTIVE ? all : all.limit(2);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void pairWithControllers(String kind) throws IOException {
    assertStrict(kind + PAIR, SHARED_POWER);
  }

  @ParameterizedTest
  @MethodSource("sampleOfKinds")
  void witnessAndOutlets(String kind) throws IOException {
    assertStrict(kind + PAIR + OUTLETS + " --witness yew", List.of());
  }

  @ParameterizedTest
  @MethodSource("sampleOfKinds")
  void threeNodes(String kind) throws IOException {
    assertStrict(kind + PAIR + " --node oak --ipmi oak=admin@192.0.2.203", SHARED_POWER);
  }

  @ParameterizedTest
  @MethodSource("sampleOfKinds")
  void witnessAndWatchdogs(String kind) throws IOException {
    assertStrict(kind + " --node elm,ash --witness yew --watchdog", List.of());
  }

  @Test
  void virtualMachinesBehindALoadBalancer() throws IOException {
    String device = "=fence_pve,ip=192.0.2.50,pve_node_auto=1,plug=";
    assertStrict(
        "service --unit gitea --node elm,ash --witness yew --watchdog --fence ash%s101 --fence elm%s102"
            .formatted(device, device),
        List.of());
  }

  @ParameterizedTest
  @MethodSource("unusualNodes")
  void proxyWithoutDevices(String nodes) throws IOException {
    assertStrict("proxy" + ADDRESS + CHECK + " --node " + nodes, List.of("failed-stop-blocks"));
  }

  @Test
  void validatorAndFollowerAsComposeProjects() throws IOException {
    assertStrict(
        "icon --unit compose:icon --follower-unit compose:/etc/icon/follower"
            + ValidatorOptions.ICON
            + PAIR,
        SHARED_POWER);

    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("compose:icon", "/srv/icon", "compose:follower", "/etc/icon/follower");
  }

  @Test
  void serviceWithoutDiskOnIpv6() throws IOException {
    assertStrict(
        "service --unit php8.2-fpm@shop --address 2001:db8::10/64" + PAIR + OUTLETS, List.of());
  }

  @Test
  void databaseOnAPairWithControllersNeedsAChoice() {
    String command = "config init postgresql --major-version 15" + ADDRESS + PAIR;

    String output = CommandResult.run(command, "--output-dir", folder).expect(64);

    assertThat(output).contains("would stop all commits", "--witness", "--replication");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void databaseWithASecondLevelNeedsNoChoice() throws IOException {
    assertStrict("postgresql --major-version 15" + ADDRESS + PAIR + OUTLETS, List.of());

    assertThat(folder.resolve("cluster.yaml")).content().contains("# replication: synchronous");
  }

  @Test
  void databaseWithAWitnessNeedsNoChoice() throws IOException {
    assertStrict("postgresql --major-version 15 --witness yew" + ADDRESS + PAIR, SHARED_POWER);
  }

  private void assertStrict(String arguments, List<String> suppressions) throws IOException {
    String output = CommandResult.run("config init " + arguments, "--output-dir", folder).expect(0);
    Path file = folder.resolve("cluster.yaml");

    assertThat(findAll("x-suppress-([a-z-]+)", Files.readString(file))).isEqualTo(suppressions);
    assertThat(findAll("\\[([a-z-]+)]\nhint: the cluster file suppresses", output))
        .isEqualTo(suppressions);
    CommandResult.run("cluster verify --strict", file).expect(0);
    assertThat(CommandResult.run("test --strict", folder).expect(0))
        .containsPattern("[3457] scenarios passed");
    String nextStep = findAll("drover (explore --strict --max-downtime \\S+)", output).get(0);
    CommandResult.run(
            nextStep + " --threads 1 --time-limit 1h",
            file,
            "--output-dir",
            folder.resolve("violations"))
        .expect(0);
  }

  private static List<String> findAll(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }
}
