package dev.drover.benchmark;

import dev.drover.cli.Drover;
import dev.drover.loading.DefaultScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code drover simulate --profile} in a Java process of its own for each folder. */
final class DroverScheduler implements MeasuredScheduler {
  private static final Pattern TIME =
      Pattern.compile("(?m)^(\\S+\\.xml) ([\\d.]+) s, reading ([\\d.]+) s$");

  /** The options for the compiler and for memory that the launcher gives to the daemon. */
  static final List<String> DAEMON_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:CICompilerCount=1",
          "-XX:+UseG1GC",
          "-XX:ParallelGCThreads=2",
          "-XX:+ExplicitGCInvokesConcurrent",
          "-XX:MinHeapFreeRatio=30",
          "-XX:MaxHeapFreeRatio=35",
          "-XX:-G1UseAdaptiveIHOP",
          "-XX:InitiatingHeapOccupancyPercent=75",
          "-XX:GCTimeRatio=1",
          "-XX:MaxTenuringThreshold=0",
          "-XX:MaxNewSize=16m",
          "-Xms48m",
          "-XX:MetaspaceSize=128m",
          "-XX:ReservedCodeCacheSize=32m",
          "-Xss512k",
          "-XX:+ExitOnOutOfMemoryError");

  /** The maximum heap size of the daemon, unless {@code DROVER_HEAP} is set. */
  static final int DAEMON_HEAP_MEGABYTES = 512;

  private final Duration warmUp;
  private final int heapMegabytes;

  /**
   * Creates a scheduler that runs with the class path of this process.
   *
   * @param warmUp how long to decide before the measurement
   */
  DroverScheduler(Duration warmUp, int heapMegabytes) {
    this.warmUp = warmUp;
    this.heapMegabytes = heapMegabytes;
  }

  @Override
  public String name() {
    return "Drover";
  }

  @Override
  public SchedulerTiming measure(Path folder, int repeat, Duration limit)
      throws IOException, InterruptedException {
    MeasuredProgram.Result result =
        run(
            limit,
            "simulate",
            "--profile",
            "--warm-up=" + warmUp.toSeconds(),
            "--repeat=" + repeat,
            folder.toString());
    if (result.timedOut()) {
      return SchedulerTiming.failed(
          "timed out after " + limit.toSeconds() + " s", result.peakBytes());
    }
    if (result.code() != 0) {
      return SchedulerTiming.failed(lastLine(result.output()), result.peakBytes());
    }
    Map<String, Double> seconds = new TreeMap<>();
    Map<String, Double> reading = new TreeMap<>();
    for (Matcher time = TIME.matcher(result.output()); time.find(); ) {
      String name = Path.of(time.group(1)).getFileName().toString();
      seconds.put(name, Double.parseDouble(time.group(2)));
      reading.put(name, Double.parseDouble(time.group(3)));
    }
    return new SchedulerTiming(seconds, reading, result.peakBytes(), "");
  }

  /** Runs a command of {@code drover}, and waits for its end. */
  MeasuredProgram.Result run(Duration limit, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                String.format(Locale.ROOT, "-Xmx%dm", heapMegabytes)));
    command.addAll(DAEMON_OPTIONS);
    command.addAll(
        List.of(
            "-Ddrover.home=" + DefaultScheduler.installationFolder(),
            "-cp",
            System.getProperty("java.class.path"),
            Drover.class.getName()));
    command.addAll(List.of(arguments));
    return MeasuredProgram.run(command, limit);
  }

  private static String lastLine(String output) {
    return output.lines().reduce((one, other) -> other).orElse("no output");
  }
}
