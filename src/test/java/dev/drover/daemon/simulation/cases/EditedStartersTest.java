package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.ValidatorOptions;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.QuickStart;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.levels.TestLevel;
import dev.drover.model.DurationParser;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Renames, edits, removes and adds each resource of each starter, while every operation of a
 * service takes almost its timeout. No machine may be fenced, and no unrelated service may stop.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag(TestLevel.SWEEPS)
class EditedStartersTest {
  private static final String MACHINES =
      " --node pcmk1,pcmk2 --ipmi pcmk1=admin@192.0.2.201 --ipmi pcmk2=admin@192.0.2.202";

  private static final List<String> STARTERS =
      List.of(
          "service --unit web --address 192.0.2.10/24 --disk /dev/sdb --mount-point /srv",
          "proxy --address 192.0.2.10/24 --check-url http://127.0.0.1:8404/up",
          "postgresql --major-version 15 --address 192.0.2.10/24",
          "icon --address 192.0.2.10/24" + ValidatorOptions.ICON,
          "cometbft" + ValidatorOptions.COMETBFT,
          "ethereum" + ValidatorOptions.ETHEREUM);

  /** The starters and resources that each build tries. */
  private static final Set<String> SAMPLE =
      Set.of("service web", "postgresql db", "icon validator");

  private static final String BYSTANDER = "bystander";
  private static final List<String> TASKS =
      List.of("start", "stop", "promote", "demote", "monitor");
  private static final Duration SPARE_TIME = Duration.ofSeconds(2);

  /** Longer than any pause between two operations, apart from a handover's wait. */
  private static final Duration QUIET_TIME = Duration.ofMinutes(2);

  private static final Duration LIMIT = Duration.ofHours(1);

  static Stream<Arguments> resources() throws Exception {
    List<Arguments> cases = new ArrayList<>();
    for (String starter : STARTERS) {
      GivenFile file = read(starter);
      String kind = starter.split(" ", 2)[0];
      for (ResourceConfig resource : file.configuration().allResources().toList()) {
        boolean isSelected = Sweeps.IS_EXHAUSTIVE || SAMPLE.contains(kind + " " + resource.id());
        if (isSelected && !resource.id().equals(BYSTANDER) && !isImplied(resource)) {
          cases.add(Arguments.of(kind, resource.id(), file));
        }
      }
    }
    return cases.stream();
  }

  /** The checks of nodes become a clone that the file does not name. */
  private static boolean isImplied(ResourceConfig resource) {
    return resource
        .selfAndDescendants()
        .anyMatch(each -> CheckConfig.NODE_AGENT.equals(each.agent()));
  }

  private static GivenFile read(String starter) throws Exception {
    // The test lets operations advance until their timeouts, and a day of that would be too slow.
    String text =
        QuickStart.writeStarter(starter + MACHINES).replace("timeout: 24h", "timeout: 3min");
    String bystander =
        "resource create %s systemd:%1$s op monitor interval=30s".formatted(BYSTANDER);
    return GivenFile.at(QuickStart.PAGE).withText(QuickStart.edit(text, List.of(bystander)));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("resources")
  void noEditCostsAMachineOrAnUnrelatedService(String kind, String resource, GivenFile file)
      throws IOException {
    String renamed =
        file.text().replaceAll("(?<![\\w:/.-])" + resource + "(?![\\w:/.-])", resource + "-b");
    String edited = QuickStart.edit(file.text(), List.of(editOf(file, resource)));
    String removed = QuickStart.edit(file.text(), List.of("resource delete " + resource));
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, file, Set.of()))) {
      cluster.boot(file.nodeNames().toArray(String[]::new));
      cluster.awaitLeader();
      apply(cluster, file, file.text());
      List<String> unrelated = unrelatedServices(file, resource);
      List<Long> stops = countStops(cluster, unrelated);
      cluster.simulation.machines().forEach(machine -> slowDown(machine, file));

      for (String text : List.of(renamed, file.text(), edited, removed, file.text())) {
        apply(cluster, file, text);

        assertThat(cluster.simulation.powerSwitch.askedNodes).as(cluster::log).isEmpty();
        assertThat(countStops(cluster, unrelated)).as(cluster::log).isEqualTo(stops);
      }
      assertThat(services(file))
          .as(cluster::log)
          .allMatch(service ->
              cluster.simulation.machines().stream()
                  .anyMatch(machine -> machine.services.runs(service.id())));
    }
  }

  /** Returns a command that restarts a primitive, or changes an option of a group or clone. */
  private static String editOf(GivenFile file, String resource) {
    return file.configuration().findResource(resource).orElseThrow().agent() == null
        ? "resource meta %s resource-stickiness=7".formatted(resource)
        : "resource update %s edited=1".formatted(resource);
  }

  private static List<ResourceConfig> services(GivenFile file) {
    return file.configuration()
        .allResources()
        .filter(each -> each.agent() != null && !each.agent().isFenceDevice() && !isImplied(each))
        .toList();
  }

  /** All services of a starter belong together, but none depends on a fencing device. */
  private static List<String> unrelatedServices(GivenFile file, String resource) {
    ResourceConfig edited = file.configuration().findResource(resource).orElseThrow();
    return edited.agent() != null && edited.agent().isFenceDevice()
        ? services(file).stream().map(ResourceConfig::id).toList()
        : List.of(BYSTANDER);
  }

  private static List<Long> countStops(ScriptedCluster cluster, List<String> services) {
    return services.stream().map(service -> cluster.countCalls("stop " + service + " ")).toList();
  }

  private static void slowDown(SimulatedMachine machine, GivenFile file) {
    for (ResourceConfig service : services(file)) {
      for (String task : TASKS) {
        machine.services.callTimes.put(
            task + " " + service.id(), timeoutOf(file, service, task).minus(SPARE_TIME));
      }
    }
  }

  private static Duration timeoutOf(GivenFile file, ResourceConfig service, String task) {
    // The simulated agent cannot tell a monitor from a probe, which has the default timeout.
    String text =
        service.operations().stream()
            .filter(operation -> operation.name().equals(task) && !task.equals("monitor"))
            .flatMap(operation -> Stream.ofNullable(operation.attributes().get("timeout")))
            .findFirst()
            .orElse(
                SettingSet.combine(file.configuration().operationDefaults())
                    .getOrDefault("timeout", "20s"));
    return Duration.ofMillis(DurationParser.parseMillisOrZero(text));
  }

  /** Applies a file, and waits until no agent has changed anything for a while. */
  private static void apply(ScriptedCluster cluster, GivenFile file, String text) {
    // The simulated agents do not declare their parameters.
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", ""));
    Duration quietTime = QUIET_TIME.plus(file.handoverTime());
    Duration end = cluster.now().plus(LIMIT);
    Duration lastChange = cluster.now();
    while (cluster.now().minus(lastChange).compareTo(quietTime) < 0) {
      assertThat(cluster.now()).as(cluster::log).isLessThan(end);
      cluster.runFor(Duration.ofSeconds(1));
      if (cluster.simulation.machines().stream().anyMatch(each -> each.services.isChanging())) {
        lastChange = cluster.now();
      }
    }
  }
}
