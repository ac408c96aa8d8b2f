package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.FileApplication;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.format.InputException;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.yaml.ClusterFileComparison.Difference;
import dev.drover.model.DurationFormat;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the result of a change, and what the cluster has made of it. */
final class ResultPrinter {
  /** The version of the JSON output. */
  static final int FORMAT = 1;

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean isJson;

  /** Null unless a whole file was applied. */
  private final FileApplication.@Nullable Outcome file;

  ResultPrinter(
      PrintWriter out, PrintWriter err, boolean isJson, FileApplication.@Nullable Outcome file) {
    this.out = out;
    this.err = err;
    this.isJson = isJson;
    this.file = file;
  }

  /**
   * Prints a result, and waits for the cluster first if there is a timeout. Returns the exit code.
   */
  int report(ClusterStore store, Result result, @Nullable Duration timeout)
      throws IOException, InputException {
    return timeout == null ? print(result) : waitAndPrint(new ClusterWait(store), result, timeout);
  }

  /**
   * Prints a result without waiting for the cluster.
   *
   * @return the exit code
   */
  int print(Result result) {
    return print(result, List.of());
  }

  /**
   * Waits until the cluster has carried out a change, and prints where its resources run.
   *
   * @return the exit code
   */
  int waitAndPrint(ClusterWait clusterWait, Result result, Duration timeout)
      throws IOException, InputException {
    return waitAndPrint(clusterWait, result, timeout, ClusterWait.Outcome::isAsConfigured);
  }

  /** Returns a test of an outcome that also prints an error if it fails. */
  Predicate<ClusterWait.Outcome> explaining(
      Predicate<ClusterWait.Outcome> isExpected, String error) {
    return outcome -> {
      boolean isMet = isExpected.test(outcome);
      if (!isMet) {
        Diagnostics.error(err, error);
      }
      return isMet;
    };
  }

  /**
   * Waits until the cluster has carried out a change, and prints where its resources run.
   *
   * @param isExpected decides whether the change had the intended effect
   * @return the exit code
   */
  int waitAndPrint(
      ClusterWait clusterWait,
      Result result,
      Duration timeout,
      Predicate<ClusterWait.Outcome> isExpected)
      throws IOException, InputException {
    Predicate<DefeatedRequest> isOwn =
        request ->
            result.hasMade(request)
                || (request.kind() == DefeatedRequest.Kind.STOP
                    && request.concerns(result.subjects()));
    return waitAndPrint(clusterWait, result, timeout, isExpected, isOwn);
  }

  /**
   * Does the same, and fails if a hold defeats the command.
   *
   * @param isOwn selects the requests that the command has made
   * @return the exit code
   */
  int waitAndPrint(
      ClusterWait clusterWait,
      Result result,
      Duration timeout,
      Predicate<ClusterWait.Outcome> isExpected,
      Predicate<DefeatedRequest> isOwn)
      throws IOException, InputException {
    if (result.exitCode() != ExitCode.OK.number()) {
      return print(result);
    }
    boolean isCompleted =
        clusterWait.awaitCompletion(
            result.configuration(), timeout, isOwn.or(result::awaitsSigner));
    ClusterWait.Outcome outcome = clusterWait.outcome(result.subjects());
    print(result, outcome.lines());
    if (!isCompleted) {
      return printTimeout(
          "the cluster did not complete the change within %s%nhint: see `drover status` for the reason"
              .formatted(DurationFormat.format(timeout)));
    }
    List<DefeatedRequest> defeated = clusterWait.defeatedRequests();
    return defeated.isEmpty()
        ? ExitCode.ofCheck(isExpected.test(outcome))
        : printDefeats(
            defeated, "the change is stored, and takes effect when this obstacle is gone");
  }

  /**
   * Prints that holds have defeated the command.
   *
   * @return the exit code
   */
  int printDefeats(List<DefeatedRequest> defeated, String consequence) {
    String holds =
        defeated.stream().map(DefeatedRequest::sentence).collect(Collectors.joining("\n"));
    return printFailure(holds + "\nhint: " + consequence);
  }

  /**
   * Prints that the command has not had its effect.
   *
   * @return the exit code
   */
  int printFailure(String message) {
    Diagnostics.error(err, message);
    return ExitCode.ofCheck(false);
  }

  /**
   * Prints that the cluster did not finish in time.
   *
   * @return the exit code
   */
  int printTimeout(String message) {
    Diagnostics.error(err, message);
    return ExitCode.TIMED_OUT.number();
  }

  /** Tells programs that a change was not applied. People read the error instead. */
  void printRejection(String reason) {
    if (isJson) {
      out.print(json(reason, null, List.of()));
    }
  }

  private int print(Result result, List<String> outcome) {
    if (result.exitCode() != ExitCode.OK.number()) {
      // If no member has answered, the change may still be applied.
      if (isJson && result.exitCode() != CommandResponse.UNAVAILABLE) {
        out.print(json(result.message(), result, List.of()));
      }
      Diagnostics.error(err, result.message());
      return result.exitCode();
    }
    if (isJson) {
      out.print(json(result.message(), result, outcome));
    } else {
      List<String> lines = new ArrayList<>(result.notes());
      if (!result.effect().isEmpty()) {
        lines.add(result.effect());
      }
      lines.add(result.message());
      lines.addAll(outcome);
      lines.forEach(line -> out.println(Highlighter.DIAGNOSTICS.apply(line, out)));
    }
    out.flush();
    return ExitCode.OK.number();
  }

  private String json(String message, @Nullable Result result, List<String> outcome) {
    String effect = result == null ? "" : result.effect();
    ChangePreview preview = result == null ? null : result.preview();
    return JsonObjectWriter.toDocument(
        FORMAT,
        json -> {
          json.writeBoolean("applied", result != null && result.isApplied());
          json.writeText("message", message);
          json.writeTextList("notes", result == null ? List.of() : result.notes());
          json.writeTextList("effect", effect.lines().map(String::strip).toList());
          json.writeTextList("outcome", outcome);
          if (preview != null) {
            json.writeTextList("disturbed", preview.disturbed());
            json.writeTextList("warnings", preview.warnings());
          }
          json.writeBoolean(
              "changed", file == null ? result != null && result.isChange() : file.isChanged());
          if (file != null) {
            writeDifferences(json, file.differences());
          }
        });
  }

  /** Writes differences as lines, and with their whole values. */
  static void writeDifferences(JsonObjectWriter json, List<Difference> all) throws IOException {
    json.writeTextList("differences", Difference.lines(all));
    json.writeList(
        "changes",
        all,
        each -> {
          json.writeTextList("path", each.path());
          json.writeTree("before", each.before());
          json.writeTree("after", each.after());
        });
  }
}
