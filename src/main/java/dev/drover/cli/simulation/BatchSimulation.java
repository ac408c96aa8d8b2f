package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.format.InputException;
import dev.drover.format.PrivateFiles;
import dev.drover.format.UniqueName;
import dev.drover.format.report.transition.GraphvizReport;
import dev.drover.format.report.transition.ScoreReport;
import dev.drover.loading.SimulationInput;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/**
 * Simulates many files, and writes each result to files of its own. A file that fails does not stop
 * the others. The files are private, because reports and errors can quote parameters.
 */
final class BatchSimulation {
  private final SimulationRunner runner;
  private final Path outputFolder;

  /** The names of the files with results, without extension, by input. */
  private final Map<Path, String> outputNames = new HashMap<>();

  BatchSimulation(SimulationRunner runner, Path outputFolder) {
    this.runner = runner;
    this.outputFolder = outputFolder;
  }

  int run(List<Path> files, PrintWriter out) throws IOException {
    int failed = 0;
    int withFailedExpectations = 0;
    try (ProgressBar progress = System.console() == null ? null : showProgress(files.size())) {
      for (Path file : files) {
        try {
          withFailedExpectations += simulateIntoFiles(file) ? 0 : 1;
          // Delete the error of an earlier run.
          Files.deleteIfExists(outputFile(file, ".error"));
        } catch (InputException | IOException | RuntimeException | StackOverflowError failure) {
          failed++;
          PrivateFiles.write(outputFile(file, ".error"), describe(failure));
        }
        if (progress != null) {
          progress.step();
        }
      }
    }
    int passed = files.size() - failed - withFailedExpectations;
    String errors = failed == 0 ? "" : " (see " + outputFolder + "/*.error)";
    out.println(
        "%s inputs: %s passed, %s failed, %s could not be simulated%s"
            .formatted(files.size(), passed, withFailedExpectations, failed, errors));
    return failed > 0 ? ExitCode.BAD_DATA.number() : ExitCode.ofCheck(withFailedExpectations == 0);
  }

  private static ProgressBar showProgress(int inputCount) {
    return new ProgressBarBuilder()
        .setTaskName("simulate")
        .setInitialMax(inputCount)
        .setStyle(ProgressBarStyle.ASCII)
        .build();
  }

  private boolean simulateIntoFiles(Path file) throws IOException, InputException {
    SimulationRunner.Result result = runner.simulate(file);
    PrivateFiles.write(outputFile(file, runner.reportExtension()), result.text());
    writeUnlessEmpty(outputFile(file, ".warnings"), result.warnings());
    if (result.simulatedDecision() != null) {
      PrivateFiles.write(
          outputFile(file, ".dot"), GraphvizReport.of(result.simulatedDecision().decision()));
      PrivateFiles.write(
          outputFile(file, ".scores"),
          ScoreReport.of(result.simulatedDecision().decision().scores()));
    }
    if (!runner.writesPages()) {
      writeUnlessEmpty(
          outputFile(file, ".stopped"), result.stoppedResources().get().lines().toList());
    }
    return runner.passes(result);
  }

  /** Writes lines to a file. Without lines, the file of an earlier run is deleted. */
  private static void writeUnlessEmpty(Path file, List<String> lines) throws IOException {
    if (lines.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      PrivateFiles.write(file, String.join("\n", lines) + "\n");
    }
  }

  private Path outputFile(Path file, String extension) {
    return outputFolder.resolve(outputNames.computeIfAbsent(file, this::findFreeName) + extension);
  }

  /**
   * Returns the name of the input without extension, and with its directory if the name is taken.
   */
  private String findFreeName(Path file) {
    String name = SimulationInput.baseName(file);
    for (Path folder = file.toAbsolutePath().getParent();
        outputNames.containsValue(name) && folder != null && folder.getFileName() != null;
        folder = folder.getParent()) {
      name = folder.getFileName() + "-" + name;
    }
    return UniqueName.of(name, 2, free -> !outputNames.containsValue(free));
  }

  private static String describe(Throwable failure) {
    if (failure instanceof InputException || failure instanceof IOException) {
      return String.join("\n", Diagnostics.messages(failure)) + "\n";
    }
    StringBuilder text = new StringBuilder(failure + "\n");
    for (StackTraceElement element : failure.getStackTrace()) {
      text.append("    at ").append(element).append('\n');
    }
    return text.toString();
  }
}
