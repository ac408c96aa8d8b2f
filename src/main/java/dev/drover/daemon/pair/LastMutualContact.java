package dev.drover.daemon.pair;

import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.LastContactFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Knows when the members of a pair last heard each other, from which both count their fencing
 * slots. The instant outlives the daemon, so that a restart moves no slot. On the event loop only.
 */
public final class LastMutualContact {
  private final NodeContext context;
  private final LastContactFile file;
  private final Optional<Instant> ofEarlierDaemon;
  private Function<String, Optional<Instant>> heartbeats = member -> Optional.empty();
  private @Nullable Instant stored;

  /** Reads the file of a node, in a directory that survives the daemon but not the boot. */
  public LastMutualContact(NodeContext context, Path runtimeFolder) {
    this.context = context;
    Machine machine = context.machine();
    this.file =
        new LastContactFile(
            RuntimeFiles.of("partner", runtimeFolder, context.site().dataFolder()),
            machine.bootId(),
            machine::uptime,
            Runnable::run,
            context.logger());
    this.ofEarlierDaemon = file.timeSinceContact().map(context.monotonicClock().instant()::minus);
  }

  public void useHeartbeats(Function<String, Optional<Instant>> lastContact) {
    heartbeats = lastContact;
  }

  /** Returns an instant of the monotonic clock; empty if there was no contact since the boot. */
  Optional<Instant> lastWith(String partner) {
    return heartbeats.apply(partner).or(() -> ofEarlierDaemon);
  }

  /** Stores the latest contact. Called once a second. */
  public void store() {
    List<String> members = context.site().memberNames();
    if (members.size() != 2 || !members.contains(context.node())) {
      return;
    }
    Instant last = heartbeats.apply(members.get(1 - members.indexOf(context.node()))).orElse(null);
    if (last != null && !last.equals(stored)) {
      stored = last;
      file.store(Duration.between(last, context.monotonicClock().instant()));
    }
  }
}
