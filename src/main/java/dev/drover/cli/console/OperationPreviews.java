package dev.drover.cli.console;

import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.format.InputException;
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

    /** Returns the output of the command. */
    String run(Operation operation) throws IOException, InputException;
  }

  /**
   * What an operation would do.
   *
   * @param configurationIndex identifies the configuration that was simulated
   * @param text as {@code --simulate} prints it
   */
  record Effect(String configurationIndex, String text, List<String> notes) {}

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
    Effect effect = cluster.simulate(preview.operation());
    return effect.equals(preview.effect())
        ? new Applied(cluster.run(preview.operation()))
        : keep(preview.operation(), effect);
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
