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
import org.jspecify.annotations.Nullable;

/** Implements {@code --safe} and {@code --no-outage}, which judge the forecast of a change. */
final class ForecastJudge {
  private static final int MAX_OUTAGES = 10;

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
    ForecastSummary forecast = preview == null ? null : preview.forecast();
    if (preview == null || forecast == null) {
      return cannotTell(
          "the response has no forecast, so `%s` cannot tell what would stop or move%nhint: run `drover status` to see whether a node needs an upgrade"
              .formatted(mode.guardOption()));
    }
    return checkDisturbed(preview, forecast)
        .or(() -> checkForecast(forecast))
        .or(() -> checkUnpredictable(unpredictable));
  }

  private Optional<CommandResponse> checkDisturbed(
      ChangePreview preview, ForecastSummary forecast) {
    List<String> others = others(preview.disturbed());
    if (!mode.isSafe() || others.isEmpty()) {
      return Optional.empty();
    }
    String alternative =
        forecast.outages().isEmpty()
            ? ", or use `--no-outage` instead to refuse only an outage"
            : "";
    return reject(
        "`%s` would stop or move".formatted(String.join("`, `", others)),
        "omit `--safe` to accept that" + alternative);
  }

  private Optional<CommandResponse> checkForecast(ForecastSummary forecast) {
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
