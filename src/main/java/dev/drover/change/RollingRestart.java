package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Status;
import dev.drover.change.ConfigurationChange.Target;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.ShowRestart;
import dev.drover.protocol.RestartProgress;
import dev.drover.protocol.RestartProgress.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has the leader restart a promotable clone one instance at a time, and follows that. The cluster
 * ends the restart without this client.
 */
public final class RollingRestart {
  /** How long the cluster may have no leader. */
  private static final Duration MAX_INTERRUPTION = Duration.ofMinutes(2);

  /** The exit code {@code EX_TEMPFAIL} in {@code sysexits.h}. */
  private static final int TIMED_OUT = 75;

  private final ClusterStore store;
  private final String resource;
  private final Duration timeout;
  private String clone;

  /** Null until the leader has accepted the restart. */
  private @Nullable RestartProgress progress;

  /**
   * Creates a restart.
   *
   * @param timeout for each stop, and for each return of an instance
   */
  public RollingRestart(ClusterStore store, String resource, Duration timeout) {
    this.store = store;
    this.resource = resource;
    this.timeout = timeout;
    clone = resource;
  }

  /**
   * Restarts the resource, or simulates that, and waits for the end.
   *
   * @param onProgress receives a line whenever the restart advances
   * @return empty if nothing was done, because all instances have to stop together
   */
  public Optional<Result> run(Mode mode, Consumer<String> onProgress)
      throws IOException, InputException {
    ConfigurationText configuration = store.read();
    ResourceConfig root = findPromotableClone(configuration).orElse(null);
    if (root == null) {
      return Optional.empty();
    }

    CommandResponse preview =
        store.request(new BeginRestart(resource, timeout, store.isForced(), true));
    if (preview.succeeded() && preview.result().preview() == null) {
      return Optional.empty();
    }
    clone = root.id();
    Result begun =
        new ConfigurationChange(store, mode)
            .carryOut(
                new Target(configuration, NameCheck.namesWithin(root), List.of()),
                () -> preview,
                this::begin);
    RestartProgress first = progress;
    return Optional.of(first == null ? begun : toResult(begun, awaitEnd(first, onProgress)));
  }

  private Optional<ResourceConfig> findPromotableClone(ConfigurationText text)
      throws IOException, InputException {
    var configuration = text.readState().configuration();
    boolean isDefault =
        ResourceConfig.isPromotable(SettingSet.combine(configuration.resourceDefaults()));
    return configuration.resources().stream()
        .filter(root -> isDefault || ResourceConfig.isPromotable(SettingSet.combine(root.meta())))
        .filter(root -> NameCheck.namesWithin(root).contains(resource))
        .findFirst();
  }

  private CommandResponse begin() throws IOException {
    CommandResponse response =
        store.request(new BeginRestart(resource, timeout, store.isForced(), false));
    progress = JsonResponse.read(response, RestartProgress.class).orElse(null);
    if (response.succeeded() && progress == null) {
      throw new IOException("the leader's response cannot be read\nhint: see `drover status`");
    }
    return response;
  }

  /** Waits as long as a leader answers, because the leader applies the timeout. */
  private RestartProgress awaitEnd(RestartProgress first, Consumer<String> onProgress)
      throws IOException {
    InterruptionNotice.set(
        "the cluster completes the restart by itself, and leaves no constraint%nhint: see `drover events`, or cancel it with `drover resource clear %s`"
            .formatted(ShellCommand.quote(clone)));
    RestartProgress latest = first;
    String shown = "";
    while (!latest.hasEnded()) {
      if (!latest.text().equals(shown)) {
        shown = latest.text();
        onProgress.accept(shown);
      }
      store.timer().pause(Polling.INTERVAL);
      latest =
          Polling.await(store.timer(), MAX_INTERRUPTION, () -> ask(first.id())) && progress != null
              ? progress
              : new RestartProgress(
                  first.id(),
                  Stage.TIMED_OUT,
                  "no leader has reported the end of the restart; the next one continues or ends it\nhint: see `drover status`");
    }
    InterruptionNotice.set(null);
    return latest;
  }

  private boolean ask(long id) {
    try {
      progress =
          JsonResponse.read(store.request(new ShowRestart(id)), RestartProgress.class).orElse(null);
      return progress != null;
    } catch (IOException leaderChanges) {
      return false;
    }
  }

  private static Result toResult(Result begun, RestartProgress end) {
    int exitCode =
        switch (end.stage()) {
          case COMPLETED -> CommandResponse.OK;
          case TIMED_OUT -> TIMED_OUT;
          case FAILED, IN_PROGRESS -> CommandResponse.REJECTED;
        };
    return new Result(
        exitCode,
        Status.APPLIED,
        end.text(),
        begun.effect(),
        begun.preview(),
        begun.notes(),
        begun.subjects(),
        begun.configuration());
  }
}
