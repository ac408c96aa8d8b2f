package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.protocol.Capability;
import dev.drover.protocol.NeededWithout;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Gives a stored cluster file its defaults once every member knows them, while this member leads.
 * On the event loop only.
 */
@NeededWithout(Capability.FILE_DEFAULTS)
public final class FileDefaultsStarter {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final BooleanSupplier isLeader;

  public FileDefaultsStarter(
      NodeContext context, StoredConfiguration stored, BooleanSupplier isLeader) {
    this.context = context;
    this.stored = stored;
    this.isLeader = isLeader;
  }

  /** Checks regularly from now on. */
  public void start() {
    context.loop().repeat(CHECK_INTERVAL, this::beginIfDue);
  }

  private void beginIfDue() {
    if (isLeader.getAsBoolean() && !stored.hasUncommittedChanges() && stored.awaitsFileDefaults()) {
      stored.beginFileDefaults(EndedOverrideRemover.AUTHOR);
    }
  }
}
