package dev.drover.change;

import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Status;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.protocol.SwitchoverReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Follows a switchover that the leader has accepted. The cluster ends it without this client. */
public final class Switchover {
  /** How long after the timeout the cluster may still lack a leader. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

  private final ClusterStore store;
  private final BeginSwitchover request;
  private final ConfigurationText configuration;
  private final SwitchoverReport report;
  private SwitchoverProgress progress;

  private Switchover(
      ClusterStore store,
      BeginSwitchover request,
      ConfigurationText configuration,
      SwitchoverReport report) {
    this.store = store;
    this.request = request;
    this.configuration = configuration;
    this.report = report;
    progress = report.progress();
  }

  /**
   * Asks the leader to begin a switchover, or only to simulate it.
   *
   * @throws FailedCommandException if it is rejected
   */
  public static Switchover begin(ClusterStore store, BeginSwitchover request) throws IOException {
    ConfigurationText configuration = store.read();
    CommandResponse response = store.request(request);
    SwitchoverReport report =
        JsonResponse.read(FailedCommandException.requireSuccess(response), SwitchoverReport.class)
            .orElseThrow(() ->
                new IOException("the leader's response cannot be read\nhint: see `drover status`"));
    return new Switchover(store, request, configuration, report);
  }

  public SwitchoverReport report() {
    return report;
  }

  /** Whether the cluster is carrying the switchover out. */
  public boolean isInProgress() {
    return !request.isSimulation() && !progress.hasEnded();
  }

  /**
   * Waits for the end, also across changes of the leader.
   *
   * @param onProgress receives a line whenever the switchover begins a wait, its watch or its
   *     return
   */
  public SwitchoverProgress awaitEnd(Consumer<String> onProgress) throws IOException {
    InterruptionNotice.set(
        "the cluster completes the switchover by itself, and leaves no constraint%nhint: see `drover status`, or cancel it with `drover resource clear %s`"
            .formatted(ShellCommand.quote(report.id().resource())));
    poll(request.timeout(), onProgress);
    if (progress.phase() == Phase.RETURNING) {
      poll(BeginSwitchover.timeoutOfReturn(request.timeout()), onProgress);
    }
    if (!progress.hasEnded()) {
      progress =
          new SwitchoverProgress(
              Stage.TIMED_OUT,
              "no leader has reported the end of the switchover; the next one removes its constraint\nhint: see `drover status`");
    }
    InterruptionNotice.set(null);
    return progress;
  }

  private void poll(Duration timeout, Consumer<String> onProgress) throws IOException {
    Polling.await(store.timer(), timeout.plus(GRACE_PERIOD), () -> hasEnded(onProgress));
  }

  private boolean hasEnded(Consumer<String> onProgress) {
    SwitchoverProgress latest = ask().orElse(progress);
    if (latest.hasEnded()) {
      progress = progress.followedBy(latest);
    } else if (!latest.isAsFarAs(progress) && !latest.isAsFarAs(report.progress())) {
      onProgress.accept(latest.text());
      progress = latest;
    }
    return progress.hasEnded();
  }

  private Optional<SwitchoverProgress> ask() {
    try {
      return JsonResponse.read(
          store.request(new ShowSwitchover(report.id())), SwitchoverProgress.class);
    } catch (IOException leaderChanges) {
      return Optional.empty();
    }
  }

  /** Returns the result of a simulation, or of a switchover to the present node. */
  public Result toUnchangedResult() throws IOException, InputException {
    String message =
        progress.hasEnded() ? ConfigurationChange.UNCHANGED : ConfigurationChange.SIMULATED;
    Status status = progress.hasEnded() ? Status.UNCHANGED : Status.SIMULATED;
    return toResult(CommandResponse.OK, status, message, List.of(progress.text()), report.effect());
  }

  /** Returns the result of a switchover that has ended. */
  public Result toResult(int exitCode, String message) throws IOException, InputException {
    return toResult(exitCode, Status.APPLIED, message, List.of(), "");
  }

  private Result toResult(
      int exitCode, Status status, String message, List<String> notes, String effect)
      throws IOException, InputException {
    return new Result(
        exitCode,
        status,
        message,
        effect.stripTrailing(),
        report.preview(),
        notes,
        subjects(),
        configuration);
  }

  /** Waits until the cluster is idle after a failure, and returns where the service is then. */
  public List<String> awaitRecovery() throws IOException, InputException {
    ClusterWait wait = new ClusterWait(store);
    wait.awaitCompletion(configuration, request.timeout());
    return wait.outcome(subjects()).lines();
  }

  /** Whether the service runs properly on the target. */
  public boolean isAchieved(ClusterWait.Outcome outcome) {
    return outcome.isCertain() && toMove().isAchieved(Map.of(), outcome.roles());
  }

  private Set<String> subjects() throws IOException, InputException {
    return toMove().subjects(configuration);
  }

  private LocationChange toMove() {
    Role role = report.promotes() ? Role.PROMOTED : null;
    return new LocationChange(
        new LocationRequest(
            report.id().resource(), report.id().node(), Score.INFINITY, role, null));
  }
}
