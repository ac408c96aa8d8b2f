package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.format.ShellCommand;
import dev.drover.model.plan.Outage;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code --safe} and {@code --no-outage}, which judge the forecast of a change. */
final class ForecastJudge {
  private static final int MAX_OUTAGES = 10;
  private static final String CAVEAT =
      "warning: a member runs an older release, so only the first actions were judged; later ones may stop or move other resources\nhint: upgrade every member";

  private final Mode mode;

  /** The resources that the command names, with their members. */
  private final Set<String> subjects;

  ForecastJudge(Mode mode, Set<String> subjects) {
    this.mode = mode;
    this.subjects = subjects;
  }

  /**
   * Returns the rejection; empty if the change may be made.
   *
   * @param unpredictable the affected resources of which a file does not tell whether they run
   */
  Optional<CommandResponse> judge(@Nullable ChangePreview preview, List<String> unpredictable) {
    if (preview == null) {
      return cannotTell(
          "the leader runs an older release, which cannot tell what would stop or move\nhint: upgrade it first");
    }
    return checkDisturbed(preview)
        .or(() -> checkForecast(preview.forecast()))
        .or(() -> checkUnpredictable(unpredictable));
  }

  /** Adds a warning to a preview that lacks a forecast, as one from release 0.5.0 does. */
  static CommandResponse withCaveat(CommandResponse response) {
    ChangePreview preview = response.result().preview();
    if (preview == null || preview.forecast() != null) {
      return response;
    }
    List<String> warnings = Stream.concat(preview.warnings().stream(), CAVEAT.lines()).toList();
    return new ChangePreview(
            preview.hasActions(), preview.disturbed(), warnings, preview.defeated(), null)
        .toResponse(response.text().stripTrailing() + "\n\n" + CAVEAT);
  }

  private Optional<CommandResponse> checkDisturbed(ChangePreview preview) {
    List<String> others = others(preview.disturbed());
    if (!mode.isSafe() || others.isEmpty()) {
      return Optional.empty();
    }
    ForecastSummary forecast = preview.forecast();
    String alternative =
        forecast != null && forecast.outages().isEmpty()
            ? ", or use `--no-outage` instead to refuse only an outage"
            : "";
    return reject(
        "`%s` would stop or move".formatted(String.join("`, `", others)),
        "omit `--safe` to accept that" + alternative);
  }

  private Optional<CommandResponse> checkForecast(@Nullable ForecastSummary forecast) {
    if (forecast == null) {
      return mode.outages().isRequested()
          ? cannotTell(
              "a member runs an older release, which does not support `--no-outage`\nhint: upgrade it first, or read the output of `--dry-run`")
          : Optional.empty();
    }
    if (forecast.uncertainty() != null) {
      return cannotTell(
          "%s, so `%s` cannot tell what would stop or move%nhint: use `--dry-run` instead to see what is known"
              .formatted(forecast.uncertainty(), mode.guardOption()));
    }
    List<Outage> outages =
        forecast.outages().stream().filter(mode.outages()::forbids).limit(MAX_OUTAGES).toList();
    if (outages.isEmpty()) {
      return Optional.empty();
    }
    String services = outages.stream().map(Outage::service).collect(Collectors.joining(","));
    return reject(
        outages.stream().map(Outage::describe).collect(Collectors.joining("\n")),
        mode.outages().isRequested()
            ? "add `--may-stop %s` to accept that".formatted(ShellCommand.quote(services))
            : "omit `--safe` to accept that");
  }

  private Optional<CommandResponse> checkUnpredictable(List<String> unpredictable) {
    List<String> unknown = mode.outages().isRequested() ? unpredictable : others(unpredictable);
    if (unknown.isEmpty()) {
      return Optional.empty();
    }
    return cannotTell(
        "`%s` cannot tell whether `%s` would stop or move, because simulating the file leaves these resources stopped or unpromoted%nhint: run `drover simulate` to see why, or use `%1$s` on the running cluster"
            .formatted(mode.guardOption(), String.join("`, `", unknown)));
  }

  private List<String> others(List<String> names) {
    return names.stream()
        .filter(name -> !subjects.contains(InstanceName.primitiveOf(name)))
        .distinct()
        .toList();
  }

  private static Optional<CommandResponse> reject(String reason, String hint) {
    return Optional.of(
        CommandResponse.rejected("nothing was changed, because " + reason + "\nhint: " + hint));
  }

  private static Optional<CommandResponse> cannotTell(String reason) {
    return Optional.of(CommandResponse.rejected("nothing was changed: " + reason));
  }
}
