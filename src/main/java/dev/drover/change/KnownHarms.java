package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Rejects a change that is known to do harm, and names all its harms at once. */
public final class KnownHarms {
  private static final String FORCE_HINT = "\nhint: use `--force` to apply the change anyway";

  private KnownHarms() {}

  /**
   * Returns the leader's rejection of new dangers. They are also the last warning of its preview.
   */
  public static CommandResponse rejectDangers(String dangers, ChangeEffect effect) {
    return CommandResponse.rejected(describe(List.of(dangers)))
        .withData(effect.toResponse(List.of(dangers)).result());
  }

  /** Returns the leader's rejection of a change whose checks have not ended in time. */
  public static CommandResponse rejectUnchecked(String cause) {
    return CommandResponse.of(
        CommandResponse.TIMED_OUT,
        "nothing was changed, because the change could not be checked in time: %s%nhint: run the command again, or use `--force` to apply the change unchecked"
            .formatted(cause));
  }

  /** Whether a response is one of {@link #rejectDangers}. */
  public static boolean isDanger(CommandResponse response) {
    ChangePreview preview = response.result().preview();
    return response.exitCode() == CommandResponse.REJECTED
        && preview != null
        && !preview.warnings().isEmpty();
  }

  /**
   * Adds the harms that the command has found to the verdict so far.
   *
   * @param omitted describes the running services that a file omits
   */
  static CommandResponse judge(
      CommandResponse verdict, Optional<String> omitted, ChangedChecks checks) {
    List<String> harms = new ArrayList<>();
    omitted.ifPresent(harms::add);
    checks.findFailures().ifPresent(harms::add);
    if (isDanger(verdict)) {
      List<String> warnings = Objects.requireNonNull(verdict.result().preview()).warnings();
      harms.add(warnings.get(warnings.size() - 1));
      return verdict.withText(describe(harms));
    }
    if (!verdict.succeeded()) {
      return verdict;
    }
    if (!harms.isEmpty()) {
      return CommandResponse.rejected(describe(harms));
    }
    return checks.isLate() ? rejectUnchecked(checks.describeDelay()) : verdict;
  }

  private static String describe(List<String> harms) {
    return "nothing was changed, because " + String.join("\nand ", harms) + FORCE_HINT;
  }
}
