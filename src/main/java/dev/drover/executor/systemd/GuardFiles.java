package dev.drover.executor.systemd;

import dev.drover.model.guard.StartGuard;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of the files that make up a guard.
 *
 * <p>systemd does not say which assertion has refused a start. So a guard also pulls in a small
 * unit that writes the reason and the remedy to the journal of the guarded one.
 */
final class GuardFiles {
  /** systemd ignores a setting that begins with {@code X-}. */
  private static final String KIND_SETTING = "X-DroverGuard=";

  private static final String DROP_IN =
      """
      # Made by Drover for the resource %s, which may be running on another node.
      # %s
      [Unit]
      %s
      Wants=%s
      """;

  private static final String TIMERS_SETTING = "X-DroverTimers=";

  private static final String JOB_DROP_IN =
      """
      # Made by Drover for the job of %1$s, which may be running on another node.
      # This unit can start only on the node where the cluster runs that timer. See `drover status`.
      [Unit]
      %2$s
      %3$s%1$s
      """;

  private static final String EXPLAINER =
      """
      # Made by Drover. Explains in the journal of a guarded unit why its start is refused.
      [Unit]
      Description=Drover's guard of %%i
      DefaultDependencies=no
      Before=%%i
      StartLimitIntervalSec=0
      CollectMode=inactive-or-failed
      %s
      [Service]
      Type=oneshot
      SyslogIdentifier=drover
      LogExtraFields=OBJECT_SYSTEMD_UNIT=%%i
      ExecStart=-/bin/echo "%s"
      """;

  private static final String BY_HAND =
      " To start it here by hand, make sure that it is unmanaged and runs on no node,"
          + " run `drover resource unguard %i`, and start it at once.";

  private static final String DEFAULT_ADVICE =
      "%i can start only on the node where the cluster runs it, or, if it is unmanaged, where it last ran."
          + " See `drover status`. If the cluster manages it, use `drover resource move` to run it here."
          + BY_HAND;

  private static final String STRICT_ADVICE =
      "Only the cluster can start %i. See `drover status`."
          + " If the cluster manages it, use `drover resource restart` or `drover resource move`."
          + BY_HAND;

  private GuardFiles() {}

  /** Returns the drop-in of a unit. */
  static String dropIn(String unit, String resource, StartGuard guard) {
    String explainer = explainerName(guard).replace("@", "@%n");
    return DROP_IN.formatted(
            resource, adviceOf(guard).replace("%i", unit), KIND_SETTING + guard, explainer)
        + forEachPermit("AssertPathExists=|", unit, guard);
  }

  /**
   * Returns the drop-in of a {@link TimerJob}. systemd cannot tell a timer's start from any other,
   * so the guard is never strict. It has no explainer, which would look for the job's own permits.
   */
  static String dropInOfJob(List<String> timers) {
    String header =
        JOB_DROP_IN.formatted(
            String.join(" ", timers), KIND_SETTING + StartGuard.DEFAULT, TIMERS_SETTING);
    return timers.stream()
        .map(timer -> forEachPermit("AssertPathExists=|", timer, StartGuard.DEFAULT))
        .collect(Collectors.joining("", header, ""));
  }

  static boolean isOfJob(String dropIn) {
    return dropIn.lines().anyMatch(line -> line.startsWith(TIMERS_SETTING));
  }

  /** Returns the kind of a drop-in. Those of release 0.7.0 name none. */
  static StartGuard kindOf(String dropIn) {
    return Stream.of(StartGuard.values())
        .filter(guard -> dropIn.lines().anyMatch((KIND_SETTING + guard)::equals))
        .findFirst()
        .orElse(StartGuard.STATED);
  }

  /** Returns the name of the template that explains a guard. The packages' scripts know it too. */
  static String explainerName(StartGuard guard) {
    return guard.isStrict() ? "drover-guard-strict@.service" : "drover-guard@.service";
  }

  static boolean isExplainer(String unit) {
    return Stream.of(StartGuard.values())
        .anyMatch(guard -> unit.startsWith(explainerName(guard).replace(".service", "")));
  }

  static String explainer(StartGuard guard) {
    return EXPLAINER.formatted(
        forEachPermit("ConditionPathExists=!", "%i", guard), adviceOf(guard));
  }

  private static String adviceOf(StartGuard guard) {
    return guard.isStrict() ? STRICT_ADVICE : DEFAULT_ADVICE;
  }

  private static String forEachPermit(String setting, String unit, StartGuard guard) {
    Path folder = SystemdAgent.DROP_IN_FOLDER;
    String oneTime = setting + StartPermits.fileOf(folder, unit) + "\n";
    return guard.isStrict()
        ? oneTime
        : oneTime + setting + StartPermits.standingFileOf(folder, unit) + "\n";
  }
}
