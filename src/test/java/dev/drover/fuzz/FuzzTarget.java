package dev.drover.fuzz;

import dev.drover.executor.tools.ToolRequestFuzzing;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibQuery;
import dev.drover.format.cib.CibReader;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.transport.FrameFuzzing;
import dev.drover.transport.peer.SiteFileReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;

/**
 * The parsers that {@code src/test/fuzz/run} feeds with generated input. Each must accept its input
 * or reject it with a cause. An accepted cluster must also be written and decided on without an
 * exception.
 */
public enum FuzzTarget {
  CLUSTER,
  SCENARIO,
  SITE,
  CIB,
  FRAME,
  TOOL;

  private static final String SOURCE = "input";
  private static FuzzTarget selected = CLUSTER;

  /** Loads the rules when they are first needed. */
  private static final class BuiltInRules {
    static final Scheduler SCHEDULER = DefaultScheduler.create();
  }

  /** Selects the target by its name. Jazzer calls this once. */
  public static void fuzzerInitialize(String[] arguments) {
    selected = valueOf(arguments[0].toUpperCase(Locale.ROOT));
  }

  /** Runs the selected target. Jazzer calls this for each input. */
  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    selected.accepts(input);
  }

  /** Returns whether the input is valid. */
  boolean accepts(byte[] input) throws IOException {
    Path directory = DefaultScheduler.installationFolder().resolve("scenarios/validator-pair");
    try {
      switch (this) {
        case CLUSTER -> use(ClusterFileReader.read(text(input), SOURCE));
        case SCENARIO -> ScenarioReader.read(text(input), SOURCE, directory);
        case SITE -> SiteFileReader.read(text(input), SOURCE, directory);
        case CIB -> use(CibReader.readNew(new ByteArrayInputStream(input), SOURCE, warning -> {}));
        case FRAME -> {
          return FrameFuzzing.accepts(input);
        }
        case TOOL -> {
          return ToolRequestFuzzing.accepts(input);
        }
      }
      return true;
    } catch (InputException rejected) {
      return false;
    }
  }

  private static String text(byte[] input) throws IOException, InputException {
    return YamlTreeReader.load(new ByteArrayInputStream(input), new ProblemCollector(SOURCE));
  }

  private static void use(ClusterState cluster) {
    ClusterFileWriter.write(cluster.configuration());
    CibQuery.all(cluster);
    ChangeReport.withWarnings(
        BuiltInRules.SCHEDULER.decide(cluster, Instant.parse("2026-01-01T00:00:00Z")));
  }
}
