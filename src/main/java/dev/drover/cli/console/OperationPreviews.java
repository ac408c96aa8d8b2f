package dev.drover.cli.console;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Runs an operation only after its preview, once, and only if that preview is still right. */
final class OperationPreviews {
  static final int MAX_OPEN_PREVIEWS = 32;

  /** Port: simulates and runs operations. */
  interface Cluster {
    Effect simulate(Operation operation) throws IOException, InputException;

    /** Returns what was done, for people. */
    String run(Operation operation) throws IOException, InputException;
  }

  /**
   * What an operation would do.
   *
   * @param configurationIndex identifies the configuration that was simulated
   * @param outages sentences about the services that would be down afterwards
   * @param text as {@code --simulate} prints it
   */
  record Effect(String configurationIndex, List<String> outages, String text, List<String> notes) {}

  /** The result of a confirmation. */
  sealed interface Outcome {}

  /**
   * An operation that waits for its confirmation. As an outcome, it replaces an outdated preview.
   */
  record Preview(String id, Operation operation, Effect effect) implements Outcome {}

  /** An operation that has run. */
  record Applied(String output) implements Outcome {}

  private final Cluster cluster;

  /** By id, the oldest first. */
  private final Map<String, Preview> open = new LinkedHashMap<>();

  OperationPreviews(Cluster cluster) {
    this.cluster = cluster;
  }

  Preview preview(Operation operation) throws IOException, InputException {
    return keep(operation, cluster.simulate(operation));
  }

  /** Runs the operation of a preview, or returns a new preview if the cluster has changed. */
  Outcome confirm(String id) throws IOException, InputException {
    Preview preview = take(id);
    Effect effect = simulateAgain(preview.operation());
    return effect.equals(preview.effect())
        ? run(preview.operation())
        : keep(preview.operation(), effect);
  }

  private Effect simulateAgain(Operation operation) throws IOException, InputException {
    try {
      return cluster.simulate(operation);
    } catch (IOException failed) {
      throw isRejection(failed)
          ? failed
          : new IOException("nothing was changed: " + failed.getMessage(), failed);
    }
  }

  private Applied run(Operation operation) throws IOException, InputException {
    try {
      return new Applied(cluster.run(operation));
    } catch (IOException failed) {
      throw isRejection(failed)
          ? failed
          : new IOException(
              "the change may have been made, but the cluster has not confirmed it: %s%nhint: once the page says \"Live\", look for the change under Events; if it is not there, try again"
                  .formatted(failed.getMessage()),
              failed);
    }
  }

  /** Returns whether the leader has refused a request, so that its outcome is certain. */
  private static boolean isRejection(IOException failure) {
    return failure instanceof FailedCommandException failed
        && failed.exitCode() != CommandResponse.UNAVAILABLE;
  }

  private synchronized Preview keep(Operation operation, Effect effect) {
    if (open.size() == MAX_OPEN_PREVIEWS) {
      open.remove(open.keySet().iterator().next());
    }
    Preview preview = new Preview(UUID.randomUUID().toString(), operation, effect);
    open.put(preview.id(), preview);
    return preview;
  }

  private synchronized Preview take(String id) throws RejectedRequestException {
    Preview preview = open.remove(id);
    if (preview == null) {
      throw new RejectedRequestException(
          409,
          "this preview was already confirmed, or is too old\nhint: check the overview, and preview the operation again");
    }
    return preview;
  }
}
