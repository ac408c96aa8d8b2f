package dev.drover.cli.watch;

import dev.drover.cli.common.ColorWriter;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.RuleReview;
import dev.drover.format.ChangeMarks;
import dev.drover.loading.InputSources;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a command whenever one of its files is saved. Each result comes from a new instance of
 * the command, so it is that of a separate run.
 */
final class CommandWatch {
  /** Port: runs the command once, and returns its exit code. */
  @FunctionalInterface
  interface Run {
    int run(PrintWriter out, PrintWriter err);
  }

  private record Result(String output, String diagnostics) {}

  private final Watchable command;
  private final List<Path> inputs;
  private final Run run;
  private final PrintWriter out;
  private final PrintWriter err;
  private final WatchLoop loop;

  /** The latest result that was no error; null until there is one. */
  private @Nullable Result previous;

  CommandWatch(Watchable command, List<Path> inputs, Run run, PrintWriter out, PrintWriter err) {
    this.command = command;
    this.inputs = inputs;
    this.run = run;
    this.out = out;
    this.err = err;
    loop =
        new WatchLoop(
            Stream.concat(inputs.stream(), command.watchedRules().stream()).toList(), out);
  }

  void run() {
    loop.run(changed -> runOnce());
  }

  private void runOnce() {
    // From now on, a cluster file may change after it was read.
    loop.alsoWatch(InputSources.find(inputs));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream diagnostics = new ByteArrayOutputStream();
    int exitCode =
        runAndReview(
            ColorWriter.like(out, output),
            command.showsProgress() ? err : ColorWriter.like(err, diagnostics));
    Result result =
        new Result(
            output.toString(StandardCharsets.UTF_8), diagnostics.toString(StandardCharsets.UTF_8));
    boolean isError = isError(exitCode);
    Result before = previous;
    if (isError || before == null) {
      print(result);
    } else {
      printChanges(before, result);
    }
    if (!isError) {
      previous = result;
    }
  }

  private int runAndReview(PrintWriter output, PrintWriter diagnostics) {
    if (command.watchedRules().isEmpty() || command.checksRules()) {
      return run.run(output, diagnostics);
    }
    RuleReview review = new RuleReview(command.watchedRules().orElseThrow());
    int exitCode = review.observe(() -> run.run(output, diagnostics));
    if (!isError(exitCode)) {
      review.print(InputSources.readClusters(inputs), false, diagnostics);
    }
    return exitCode;
  }

  /** A scenario whose expectations fail has a result, too. */
  private static boolean isError(int exitCode) {
    return exitCode > ExitCode.EXPECTATION_FAILED.number();
  }

  private void printChanges(Result before, Result after) {
    print(
        new Result(
            Highlighter.CHANGES.apply(ChangeMarks.of(before.output, after.output), out),
            Highlighter.CHANGES.apply(ChangeMarks.of(before.diagnostics, after.diagnostics), err)));
    if (after.equals(before)) {
      out.println("The result has not changed.");
    }
  }

  private void print(Result result) {
    out.print(result.output);
    out.flush();
    err.print(result.diagnostics);
    err.flush();
  }
}
