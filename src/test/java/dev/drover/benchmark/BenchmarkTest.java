package dev.drover.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the benchmark with a tiny cluster, and tests its reports. */
class BenchmarkTest {
  private static final ClusterSize TINY = new ClusterSize(10, 3);

  @TempDir private Path temp;

  @Test
  @Timeout(120)
  @EnabledIfSystemProperty(named = "drover.exhaustive", matches = "true")
  @Tag(TestLevel.REAL)
  void measuresATinyClusterInEverySituation() {
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new Benchmark(new PrintWriter(out, true)))
            .execute("--size=10-on-3", "--rounds=1", "--warm-up=0", "--keep=" + temp);
    String report = out.toString();
    assertEquals(0, code, report);
    for (ClusterSituation situation : ClusterSituation.values()) {
      assertTrue(
          report.matches(
              "(?s).*\\| 10 \\| 3 \\| "
                  + situation.label()
                  + " \\| [\\d.]+ m?s \\| [\\d.]+ m?s \\|.*"),
          report);
    }
  }

  @Test
  void generatedClusterHasItsSizeAndDependsOnTheSeedOnly() {
    List<ResourceConfig> resources = GeneratedCluster.of(TINY, 1).configuration().resources();
    assertEquals(TINY.primitives(), resources.stream().mapToInt(BenchmarkTest::primitives).sum());
    assertEquals(TINY.nodes(), GeneratedCluster.of(TINY, 1).status().nodes().size());
    assertEquals(GeneratedCluster.of(TINY, 7), GeneratedCluster.of(TINY, 7));
    assertNotEquals(GeneratedCluster.of(TINY, 7), GeneratedCluster.of(TINY, 8));
  }

  private static int primitives(ResourceConfig resource) {
    return resource.kind() == ResourceKind.PRIMITIVE ? 1 : resource.members().size();
  }

  @Test
  void dividesPacemakersTimesByTheRepetitions() {
    String output =
        """
        <pacemaker-result api-version="2.25" request="crm_simulate --profile in">
          <timings>
            <timing file="in/one.xml" duration="0.500000"/>
            <timing file="in/two.xml" duration="1.000000"/>
          </timings>
        """;
    assertEquals(
        Map.of("one.xml", 0.05, "two.xml", 0.1), PacemakerScheduler.parseTimes(output, 10));
  }

  @Test
  void doesNotRepeatASchedulerThatTimedOut() throws Exception {
    int[] calls = {0};
    MeasuredScheduler slow =
        scheduler(
            "slow",
            () -> {
              calls[0]++;
              return SchedulerTiming.failed("timed out", 0);
            });
    MeasuredScheduler quick = scheduler("quick", () -> timing(0.5));
    Measurement measured =
        new SchedulerComparison(quick, Optional.of(slow), 3, Duration.ofSeconds(1))
            .compareGenerated(TINY, ClusterSituation.SETTLED, temp, 1);
    assertEquals(1, calls[0]);
    assertEquals(
        "| 10 | 3 | settled | 500 ms | – | 1 MB | timed out | – | – |",
        GeneratedClusterReport.tableRow(measured));
  }

  @Test
  void reportsThatPacemakerIsNotInstalled() throws Exception {
    Measurement measured =
        new SchedulerComparison(
                scheduler("quick", () -> timing(2)), Optional.empty(), 1, Duration.ofSeconds(1))
            .compareGenerated(TINY, ClusterSituation.SETTLED, temp, 1);
    assertTrue(
        GeneratedClusterReport.tableRow(measured)
            .contains("skipped: crm_simulate is not installed"),
        GeneratedClusterReport.tableRow(measured));
  }

  @Test
  void comparesTheInputsThatBothSchedulersDecidedAbout() {
    Map<String, Double> seconds = Map.of("a", 1.0, "b", 2.0, "c", 9.0);
    SchedulerTiming droverTiming = new SchedulerTiming(seconds, seconds, 0, "");
    SchedulerTiming pacemakerTiming =
        new SchedulerTiming(Map.of("a", 2.0, "b", 1.0), Map.of(), 0, "");
    FolderComparison folder = FolderComparison.of(droverTiming, pacemakerTiming);
    assertEquals(3, folder.droverSeconds());
    assertEquals(3, folder.pacemakerSeconds());
    assertEquals(
        "Drover takes 1.00 of Pacemaker's time, and is the faster one for 1 of 2 inputs.",
        folder.report("Pacemaker").get(6));
  }

  @Test
  void computesMedians() {
    assertEquals(2, SchedulerTiming.median(List.of(9.0, 1.0, 2.0)));
    assertEquals(1.5, SchedulerTiming.median(List.of(2.0, 1.0)));
    assertEquals(
        Map.of("x.xml", 2.0),
        SchedulerTiming.medianOf(List.of(timing(3), timing(2), timing(1))).seconds());
  }

  @Test
  void missedTargetNamesTheMeasurement() {
    ClusterSize large = new ClusterSize(10_000, 100);
    Measurement late =
        new Measurement(
            large,
            ClusterSituation.SETTLED,
            timing(11),
            SchedulerTiming.failed("not installed", 0));
    Measurement never =
        new Measurement(
            large,
            ClusterSituation.NODE_LOST,
            SchedulerTiming.failed("timed out", 0),
            SchedulerTiming.failed("not installed", 0));
    assertEquals(
        List.of(
            "- **missed**: 10 000 primitives on 100 nodes, settled, in 10 s and 4 GB: 11.0 s, 1 MB",
            "- **missed**: 10 000 primitives on 100 nodes, one node lost, in 10 s and 4 GB: timed out"),
        PerformanceTarget.forSizes(List.of(late, never)).stream()
            .map(PerformanceTarget::line)
            .toList());
  }

  @Test
  void usesTheOptionsOfTheDaemon() throws Exception {
    String launcher =
        Files.readString(DefaultScheduler.installationFolder().resolve("packaging/launcher.sh"));
    DroverScheduler.DAEMON_OPTIONS.forEach(option -> assertTrue(launcher.contains(option), option));
    assertTrue(launcher.contains("DROVER_HEAP:-" + DroverScheduler.DAEMON_HEAP_MEGABYTES + "m"));
  }

  @Test
  void reportsGrowthForNodeCountsWithBothSizes() {
    List<Measurement> all =
        List.of(
            settled(1_000, 16, 1),
            settled(10_000, 16, 12),
            settled(1_000, 100, 2),
            settled(10_000, 100, 32),
            settled(10_000, 7, 5));
    List<String> targets =
        PerformanceTarget.forSizes(all).stream().map(PerformanceTarget::line).toList();
    String target = ": 10 000 primitives take at most 15 times as long as 1 000 on ";
    assertTrue(targets.contains("- met" + target + "16 nodes, settled: 12.0"), targets::toString);
    assertTrue(
        targets.contains("- **missed**" + target + "100 nodes, settled: 16.0"), targets::toString);
    assertThat(GeneratedClusterReport.growth(all, "Pacemaker"))
        .contains("| settled | 16 | 12.0 | – |");
  }

  private static Measurement settled(int primitives, int nodes, double seconds) {
    return new Measurement(
        new ClusterSize(primitives, nodes),
        ClusterSituation.SETTLED,
        timing(seconds),
        SchedulerTiming.failed("not installed", 0));
  }

  private static SchedulerTiming timing(double seconds) {
    return new SchedulerTiming(Map.of("x.xml", seconds), Map.of(), 1 << 20, "");
  }

  private static MeasuredScheduler scheduler(String name, Supplier<SchedulerTiming> timing) {
    return new MeasuredScheduler() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public SchedulerTiming measure(Path folder, int repeat, Duration limit) {
        return timing.get();
      }
    };
  }
}
