package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.executor.check.CheckTrial;
import dev.drover.format.InputException;
import dev.drover.model.config.ResourceCheck;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.TryChangedChecks;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run of each health check that a change adds or alters.
 *
 * @param problem why none was tried; null if that is not so
 */
public record ChangedChecks(List<CheckTrial> trials, @Nullable String problem) {
  static final ChangedChecks NONE = new ChangedChecks(List.of(), null);

  private static final int MAX_LINES = 10;

  /** Has a cluster run the checks in which a text differs from the one that was read last. */
  static ChangedChecks tryIn(ClusterStore store, ConfigurationText after)
      throws IOException, InputException {
    ShownConfiguration before = store.shown();
    if (after.text().equals(before.text())
        || !after.text().contains("check")
        || ResourceCheck.changedBetween(
                store.configurationIn(before.text()), store.configurationIn(after.text()))
            .isEmpty()) {
      return NONE;
    }
    CommandResponse response = store.request(new TryChangedChecks(after.name(), after.text()));
    String refusal =
        response.result().isUnknownCommand()
            ? "the leader runs an older release"
            : response.text().lines().findFirst().orElse("no response");
    return JsonResponse.read(response, CheckTrial.Batch.class)
        .map(batch -> new ChangedChecks(batch.trials(), null))
        .orElse(new ChangedChecks(List.of(), refusal));
  }

  /** Adds warnings to a successful preview. */
  CommandResponse addTo(CommandResponse preview) {
    List<String> warnings = warnings();
    if (warnings.isEmpty()) {
      return preview;
    }
    String text = preview.text().stripTrailing() + "\n\n" + String.join("\n", warnings);
    ChangePreview data = preview.result().preview();
    if (data == null) {
      return preview.withText(text);
    }
    List<String> all = Stream.concat(data.warnings().stream(), warnings.stream()).toList();
    return new ChangePreview(data.hasActions(), data.disturbed(), all, data.defeated())
        .toResponse(text);
  }

  private List<String> warnings() {
    List<String> lines = new ArrayList<>();
    if (problem != null) {
      lines.add("warning: the new or changed health checks were not tried: " + problem);
    }
    describeFailures().forEach(failure -> lines.add("warning: the " + failure));
    if (!lines.isEmpty() && problem == null) {
      lines.add("hint: correct the check; otherwise it counts as a failure of what it checks");
    }
    List<CheckTrial> skipped = withResult(CheckTrial.Result.SKIPPED).toList();
    for (CheckTrial trial : skipped) {
      lines.add("warning: the %s was not tried: %s".formatted(trial.subject(), trial.reason()));
    }
    if (!skipped.isEmpty()) {
      lines.add("hint: run `drover resource check %s` later".formatted(skipped.get(0).resource()));
    }
    return lines;
  }

  /** Returns the rejection for {@code --safe}; empty unless a check has failed. */
  Optional<CommandResponse> findRejection() {
    List<String> failures = describeFailures();
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommandResponse.rejected(
                "nothing was changed, because the %s\nhint: correct the check, or omit `--safe` to accept that"
                    .formatted(String.join("\nand the ", failures))));
  }

  private List<String> describeFailures() {
    return withResult(CheckTrial.Result.FAILED)
        .map(
            trial ->
                "%s fails now: %s%s"
                    .formatted(
                        trial.subject(),
                        trial.reason(),
                        trial.detail().isEmpty() ? "" : " (" + trial.detail() + ")"))
        .toList();
  }

  private Stream<CheckTrial> withResult(CheckTrial.Result result) {
    return trials.stream().filter(trial -> trial.result() == result).limit(MAX_LINES);
  }
}
