package dev.drover.daemon.simulation.reverts;

import dev.drover.executor.process.TimeLimitedProgram;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code src/test/simulation/run reverts}. */
@Command(
    name = "run reverts",
    description = "Revert each fix in a temporary copy, and expect that its test fails.")
public final class RevertCheck implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private enum Result {
    DETECTED("its test fails without the fix, as expected"),
    OUTDATED("error: the patch no longer applies or compiles; update it"),
    UNDETECTED("error: its test passes without the fix"),
    FAILS_WITH_FIX("error: its test fails even with the fix"),
    NOT_RUN("error: its test could not run without the fix");

    private final String text;

    Result(String text) {
      this.text = text;
    }
  }

  @Parameters(paramLabel = "PATCH", description = "The reverts (default: all in src/test/reverts).")
  List<Path> files = new ArrayList<>();

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  boolean showsHelp;

  @Spec CommandSpec spec;

  public static void main(String... arguments) {
    System.exit(new CommandLine(new RevertCheck()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    List<Result> results = new ArrayList<>();
    for (Path file : files.isEmpty() ? Revert.files() : files) {
      Result result = check(Revert.read(file));
      results.add(result);
      print(file + ": " + result.text);
    }
    int detected = Collections.frequency(results, Result.DETECTED);
    int outdated = Collections.frequency(results, Result.OUTDATED);
    print("%d reverts, %d detected, %d outdated".formatted(results.size(), detected, outdated));
    return detected > 0 && detected == results.size() ? 0 : 1;
  }

  private Result check(Revert revert) throws Exception {
    Path classes = Files.createTempDirectory("drover-revert");
    try {
      if (!revert.compileInto(classes)) {
        return Result.OUTDATED;
      }
      return revert.test().findFailure().isPresent()
          ? Result.FAILS_WITH_FIX
          : runWith(classes, revert.test());
    } finally {
      try (Stream<Path> created = Files.walk(classes)) {
        for (Path file : created.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private Result runWith(Path classes, RegressionCase test) throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-ea",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classes + File.pathSeparator + System.getProperty("java.class.path"),
            RegressionCase.class.getName(),
            test.name());
    TimeLimitedProgram.Result ended = TimeLimitedProgram.run(command, new byte[0], TIMEOUT);
    return switch (ended.exitCode()) {
      case RegressionCase.FAILED -> Result.DETECTED;
      case 0 -> Result.UNDETECTED;
      default -> {
        print(ended.toString());
        yield Result.NOT_RUN;
      }
    };
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
  }
}
