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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run of each health check that a change adds or alters.
 *
 * @param problem why none was tried; null if that is not so
 * @param isAnyRunning whether, in that case, the resource of one of the checks runs
 * @param isLate whether the check of a running resource has given no result in time
 */
public record ChangedChecks(
    List<CheckTrial> trials, @Nullable String problem, boolean isAnyRunning, boolean isLate) {
  static final ChangedChecks NONE = new ChangedChecks(List.of(), null, false, false);

  private static final int MAX_LINES = 10;

  /** Has a cluster run the checks in which a text differs from the one that was read last. */
  static ChangedChecks tryIn(ClusterStore store, ConfigurationText after)
      throws IOException, InputException {
    ShownConfiguration before = store.shown();
    if (after.text().equals(before.text()) || !after.text().contains("check")) {
      return NONE;
    }
    Set<String> resources =
        ResourceCheck.changedBetween(
                store.configurationIn(before.text()), store.configurationIn(after.text()))
            .stream()
            .map(ResourceCheck::resource)
            .collect(Collectors.toSet());
    if (resources.isEmpty()) {
      return NONE;
    }
    CommandResponse response = store.request(new TryChangedChecks(after.name(), after.text()));
    String refusal = response.text().lines().findFirst().orElse("no response");
    Optional<CheckTrial.Batch> batch = JsonResponse.read(response, CheckTrial.Batch.class);
    if (batch.isPresent()) {
      List<CheckTrial> trials = batch.get().trials();
      boolean isLate =
          Boolean.TRUE.equals(batch.get().isLate())
              || trials.stream().anyMatch(CheckTrial::wasCutShort);
      return new ChangedChecks(trials, null, false, isLate);
    }
    boolean isAnyRunning = !new ClusterWait(store).outcome(resources).roles().isEmpty();
    return new ChangedChecks(
        List.of(),
        refusal,
        isAnyRunning,
        isAnyRunning && response.exitCode() == CommandResponse.UNAVAILABLE);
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
    return new ChangePreview(
            data.hasActions(), data.disturbed(), all, data.defeated(), data.forecast())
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
    skipped.stream()
        .filter(trial -> !trial.wasCutShort())
        .findFirst()
        .ifPresent(trial ->
            lines.add("hint: run `drover resource check %s` later".formatted(trial.resource())));
    return lines;
  }

  /** Says why the checks are late. */
  String describeDelay() {
    return trials.stream()
        .filter(CheckTrial::wasCutShort)
        .findFirst()
        .map(trial -> "the %s was cut short: %s".formatted(trial.subject(), trial.reason()))
        .orElse("a new or changed health check has given no result");
  }

  /** Describes the checks that have failed, with a hint; empty if none has. */
  Optional<String> findFailures() {
    List<String> failures = describeFailures();
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the %s%nhint: correct the check".formatted(String.join("\nand the ", failures)));
  }

  /**
   * Returns a guard's rejection if a check has failed, or that of a running service was not tried.
   */
  Optional<CommandResponse> findRejection(String option) {
    return reject(
            describeFailures(),
            "correct the check, or use `--force` instead of `%s` to accept that".formatted(option))
        .or(() ->
            reject(
                describeUntried(),
                "remove that cause, or omit `%s` to accept that".formatted(option)));
  }

  private static Optional<CommandResponse> reject(List<String> causes, String hint) {
    return causes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommandResponse.rejected(
                "nothing was changed, because the %s\nhint: %s"
                    .formatted(String.join("\nand the ", causes), hint)));
  }

  /** A trial has a node only if its resource runs there. */
  private List<String> describeUntried() {
    if (isAnyRunning) {
      return List.of("health checks of a running resource were not tried: " + problem);
    }
    return trials.stream()
        .filter(trial -> trial.result() == CheckTrial.Result.SKIPPED && trial.node() != null)
        .limit(MAX_LINES)
        .map(trial -> "%s was not tried: %s".formatted(trial.subject(), trial.reason()))
        .toList();
  }

  private List<String> describeFailures() {
    return withResult(CheckTrial.Result.FAILED)
        .map(trial ->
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
