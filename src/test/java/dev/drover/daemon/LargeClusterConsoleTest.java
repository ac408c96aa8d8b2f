package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SiteOption;
import dev.drover.cli.console.Console;
import dev.drover.cli.console.ConsolePage;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Measures the console with many resources on 16 daemons in this process. It takes minutes: {@code
 * mvn -Dfast test -Dtest=LargeClusterConsoleTest -Ddrover.resources=1000}.
 */
@EnabledIfSystemProperty(named = "drover.resources", matches = "\\d+")
@Tag(TestLevel.SLOW)
class LargeClusterConsoleTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final List<String> WORKERS =
      IntStream.rangeClosed(1, 13).mapToObj("agent%02d"::formatted).toList();
  private static final List<String> NODES =
      Stream.concat(MEMBERS.stream(), WORKERS.stream()).toList();
  private static final int MEASURED_SECONDS = 15;

  @TempDir private Path folder;

  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }

  @Test
  void staysUsable() throws Exception {
    int count = Integer.getInteger("drover.resources");
    SimulatedAgents agents = new SimulatedAgents();
    List<Throwable> errors = new ArrayList<>();
    try (TestCluster cluster =
            new TestCluster(folder, NODES.toArray(String[]::new))
                .withSlowFailureDetection()
                .withSimulatedAgents(agents)
                .withTimeout(Duration.ofMinutes(5));
        ConsolePage page = new ConsolePage(folder)) {
      cluster.start(MEMBERS.toArray(String[]::new)).awaitLeader();
      cluster.start(WORKERS.toArray(String[]::new));
      cluster.waitUntil(
          "the worker nodes are connected", () -> !cluster.status().contains("unreachable"));
      cluster.applyConfiguration(configuration(count));
      cluster.waitUntil(
          "all resources run",
          () -> {
            pause(2);
            return agents.operationsSince(0).stream()
                    .filter(each -> each.task().equals("start"))
                    .count()
                >= count / 3 * 3;
          });
      pause(10);
      measureLoad("without a console");
      Path site =
          Files.writeString(
              folder.resolve("ann.yaml"),
              SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      try (Console console =
          new Console(
              SiteOption.of(site, new CommandLine(CommandSpec.create()).getCommandSpec()),
              List.of("--site", site.toString()),
              0,
              new PrintWriter(System.err, true),
              errors::add)) {
        measure(
            "open the page",
            () -> {
              page.browser().open(console.address(), console.address());
              page.waitFor("#nodes", "agent13");
            });
        measureLoad("with an open page");
        page.screenshot("large-overview");
        use(page);
        measure(
            "see a failover",
            () -> {
              cluster.powerOff("agent05");
              page.waitFor(".machine:has([data-key='node agent05'])", "offline");
            });
        page.screenshot("large-failover");
        page.waitFor(".machine:has([data-key='node agent05'])", "No resources");
        pause(10);
        measure(
            "history",
            () -> {
              page.click("nav a", "History");
              page.waitFor("#events button", "start");
            });
        page.screenshot("large-history");
        measure(
            "what if",
            () -> {
              page.click("nav a", "What if");
              page.waitFor("#faults tr", "loses power");
            });
        System.out.println(page.waitFor("#faults .notice", "Not covered"));
        page.screenshot("large-what-if");
        measure(
            "what if, for one node",
            () -> {
              page.click("#faults .notice button", "agent09");
              page.waitFor("#faults tr", "agent09 loses power");
            });
        page.screenshot("large-what-if-node");
      }
      assertThat(errors).isEmpty();
    }
  }

  private static void use(ConsolePage page) throws Exception {
    System.out.println(
        "milliseconds to draw the overview: "
            + page.browser()
                .evaluate(
                    """
                    import('./overview.js').then(({updateOverview}) => {
                      const start = performance.now();
                      updateOverview();
                      document.body.getBoundingClientRect();
                      return Math.round(performance.now() - start);
                    })\
                    """));
    measure(
        "filter",
        () -> {
          page.type("#filter", "shop01");
          page.waitFor("#nodes button", "shop012-db");
        });
    measure(
        "why",
        () -> {
          page.click("#nodes button", "shop012-db");
          page.waitFor("#why .sentence", "shop012-db");
        });
    page.screenshot("large-why");
    measure(
        "preview a move",
        () -> {
          page.click("#operations button", "Move");
          page.waitFor("#preview", "drover resource move");
        });
    page.screenshot("large-preview");
    page.browser().press("Escape");
    page.browser().press("Escape");
    page.type("#filter", " ");
  }

  /** Returns groups of three, and a fencing device. */
  private static String configuration(int count) {
    StringBuilder text =
        new StringBuilder(
            """
            cluster: ring
            nodes: %s
            defaults: {resource: {resource-stickiness: 100}}
            resources:
              - {primitive: power, agent: "stonith:fence_ring", parameters: {pcmk_host_list: "%s"}}
            """
                .formatted(NODES, String.join(",", NODES)));
    for (int group = 0; group < count / 3; group++) {
      text.append("  - group: shop%03d\n    members:\n".formatted(group));
      for (String member : List.of("ip", "db", "web")) {
        text.append(
            "      - {primitive: shop%03d-%s, agent: \"ocf:test:service\"}\n"
                .formatted(group, member));
      }
    }
    return text.toString();
  }

  private static void measure(String name, Step step) throws Exception {
    long start = System.nanoTime();
    step.run();
    System.out.printf("%6.1f s  %s%n", (System.nanoTime() - start) / 1e9, name);
  }

  /** Prints the processor time of all daemons' event loops, and of their threads for queries. */
  private static void measureLoad(String name) {
    long loops = processorMillis("drover");
    long queries = processorMillis("operator-queries");
    pause(MEASURED_SECONDS);
    System.out.printf(
        "%s, in %d s: event loops %d ms, queries %d ms%n",
        name,
        MEASURED_SECONDS,
        processorMillis("drover") - loops,
        processorMillis("operator-queries") - queries);
  }

  private static long processorMillis(String threadName) {
    return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().equals(threadName))
            .mapToLong(
                thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()))
            .sum()
        / 1_000_000;
  }

  private static void pause(int seconds) {
    CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS))
        .join();
  }
}
