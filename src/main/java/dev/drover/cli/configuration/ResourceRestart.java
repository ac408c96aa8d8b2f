package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationStore;
import dev.drover.change.InterruptionNotice;
import dev.drover.change.StopCommands;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Restarts a resource by two changes. The first one overrides its target role, and the second one
 * undoes that, unless another stop has taken its place.
 */
final class ResourceRestart {
  private static final String TARGET_ROLE = "target-role";

  /** How long the cluster may have no leader while the resource is to start again. */
  private static final Duration MAX_INTERRUPTION = Duration.ofMinutes(2);

  private final String resource;
  private final Duration retryInterval;

  /** Marks the stop of this restart. An operator's {@code disable} replaces a stop with a mark. */
  private final String owner = "restart-" + UUID.randomUUID();

  /** Whether the leader has stored that mark, which one of release 0.7.0 does not. */
  private boolean isMarked;

  /** The role that a command had set before; empty if there was none. */
  private String targetRole = "";

  /** Whether the cluster may have received the first change. */
  private boolean mayBeStopped;

  ResourceRestart(String resource) {
    this(resource, Duration.ofSeconds(1));
  }

  /**
   * Creates a restart.
   *
   * @param retryInterval the time between two attempts to start the resource again
   */
  ResourceRestart(String resource, Duration retryInterval) {
    this.resource = resource;
    this.retryInterval = retryInterval;
  }

  /**
   * Stops the resource, waits until it is stopped, and starts it again.
   *
   * @param timeout for each of both
   * @return the exit code
   */
  int run(ClusterStore store, Mode mode, Duration timeout, ResultPrinter printer)
      throws IOException, InputException {
    ClusterWait clusterWait = new ClusterWait(store);
    store.guardOverrides();
    Result stop;
    boolean isStopped;
    try {
      stop =
          new ConfigurationChange(store, mode, ForecastScope.UNDONE)
              .run(document -> {
                isMarked = !store.shown().isFromOlderLeader();
                stop(document);
                InterruptionNotice.set(mode.isSimulation() ? null : describeInterruption());
              });
      isStopped =
          stop.exitCode() == CommandResponse.OK
              && !mode.isSimulation()
              && clusterWait.awaitStop(stop, timeout);
    } catch (IOException | InputException failure) {
      if (mayBeStopped && !mode.isSimulation()) {
        start(store);
      }
      throw failure;
    }
    boolean isUnknown = stop.exitCode() == CommandResponse.UNAVAILABLE;
    if (mode.isSimulation() || (stop.exitCode() != CommandResponse.OK && !isUnknown)) {
      return printer.print(stop);
    }
    Result start = start(store);
    InterruptionNotice.set(null);
    if (isUnknown) {
      return printer.print(stop);
    }
    Optional<ConfigurationOverride> remaining = store.shown().findDisabling(resource);
    if (remaining.isPresent()) {
      return printer.printFailure(describeRemaining(remaining.get()));
    }
    if (isStopped && !clusterWait.defeatedRequests().isEmpty()) {
      return printer.printDefeats(
          clusterWait.defeatedRequests(), resource + " was not restarted, and is enabled again");
    }
    return isStopped
        ? printer.waitAndPrint(clusterWait, start, timeout)
        : printer.printTimeout(resource + " did not stop in time, and is enabled again");
  }

  private String describeRemaining(ConfigurationOverride stop) {
    return "%s was not started again, because %s%nhint: see `drover status` for who has done that; `%s` ends it"
        .formatted(resource, StopOption.describe(stop), StopCommands.toEnd(stop));
  }

  private String describeInterruption() {
    String remedy =
        targetRole.isEmpty()
            ? "enable " + resource
            : "meta %s %s=%s".formatted(resource, TARGET_ROLE, targetRole);
    return "%s may stay disabled%nhint: run `drover resource %s`".formatted(resource, remedy);
  }

  private void stop(ClusterDocument document) throws InputException {
    // After a rejected attempt, somebody else may have disabled the resource.
    mayBeStopped = false;
    String role =
        YamlNodes.get(document.resource(resource), "options") instanceof YamlNode.Mapping options
            ? YamlNodes.getText(options, TARGET_ROLE)
            : null;
    targetRole = document.stops().findValue(StopOption.TARGET_ROLE, resource).orElse("");
    if ("Stopped".equalsIgnoreCase(role) || "Stopped".equalsIgnoreCase(targetRole)) {
      throw document.problem(
          resource,
          "a resource that is not disabled",
          "use `drover resource enable " + resource + "` to start it");
    }
    document.stops().request(StopOption.TARGET_ROLE.toStop(resource).withOwner(owner));
    document.addSubject(resource);
    mayBeStopped = true;
  }

  /** Leaves the text alone, in which a file may have stopped the resource meanwhile. */
  private void restoreRole(ClusterDocument document) {
    document.addSubject(resource);
    if (isMarked && !document.stops().hasStopOf(owner)) {
      return;
    }
    if (targetRole.isEmpty()) {
      document.replaceOverride(ConfigurationOverride.Kind.RESOURCE_OPTION, resource, TARGET_ROLE);
    } else {
      document
          .stops()
          .request(
              new ConfigurationOverride(
                  ConfigurationOverride.Kind.RESOURCE_OPTION, resource, TARGET_ROLE, targetRole));
    }
  }

  /**
   * Restores the target role. Tries again while the cluster has no leader.
   *
   * @throws IOException if that takes too long; the resource then stays disabled
   */
  Result start(ConfigurationStore store) throws IOException, InputException {
    long end = System.nanoTime() + MAX_INTERRUPTION.toNanos();
    while (true) {
      String problem;
      try {
        Result start = new ConfigurationChange(store, Mode.PLAIN).run(this::restoreRole);
        if (start.exitCode() == CommandResponse.OK) {
          return start;
        }
        problem = start.message();
      } catch (IOException noLeader) {
        problem = String.valueOf(noLeader.getMessage());
      }
      if (System.nanoTime() - end > 0) {
        throw new IOException(
            "%1$s is still disabled: %2$s%nhint: run `drover resource enable %1$s` later"
                .formatted(resource, problem));
      }
      try {
        Thread.sleep(retryInterval.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted: %s is still disabled".formatted(resource), e);
      }
    }
  }
}
