package dev.drover.cli.fencing;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.drover.change.ClusterStore;
import dev.drover.change.DrbdFencing;
import dev.drover.change.Polling;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover drbd}, the handlers that DRBD calls. */
@Command(
    name = "drbd",
    description = "Keep DRBD from promoting outdated data.",
    subcommands = {DrbdCommand.FencePeer.class, DrbdCommand.UnfencePeer.class})
public final class DrbdCommand extends CommandWithSubcommands {
  /** Repeats a handler until a leader answers. The handlers of a resource run one at a time. */
  abstract static class Handler implements Callable<Integer> {
    @Mixin private SiteOption siteOption = new SiteOption();

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Default: $DRBD_RESOURCE.")
    String resource = System.getenv().getOrDefault("DRBD_RESOURCE", "");

    private String obstacle = "another handler is running";
    private int exitCode;

    abstract int attempt(DrbdFencing fencing, CommandSender output)
        throws IOException, InputException;

    int repeat(Duration timeout) throws IOException, InputException {
      SiteConfiguration site = siteOption.readSite();
      if (!resource.matches("\\w[\\w.+-]*")) {
        throw new UsageException("`" + resource + "`: expected the name of a DRBD resource");
      } else if (site.role() == PeerRole.OPERATOR) {
        throw new UsageException(siteOption.file() + ": expected a node's site, not an operator's");
      }
      CommandSender sender = siteOption.createSender();
      return Polling.await(timeout, () -> tryOnce(site, sender))
          ? exitCode
          : sender.print(CommandResponse.of(ExitCode.TIMED_OUT.number(), obstacle));
    }

    private boolean tryOnce(SiteConfiguration site, CommandSender sender) throws InputException {
      var lockFile = site.dataFolder().resolve("drbd-" + resource + ".lock");
      try (FileChannel lock = FileChannel.open(lockFile, CREATE, WRITE);
          ClusterStore store = sender.client().openStore(false)) {
        if (lock.tryLock() == null) {
          return false;
        }
        exitCode = attempt(new DrbdFencing(store, site, resource), sender);
        return true;
      } catch (IOException failed) {
        obstacle = resource + ": timed out: " + failed.getMessage();
        return false;
      }
    }

    /** Asks DRBD, because the connection can change while a handler starts or waits. */
    boolean isSynchronized() {
      String file = System.getenv().getOrDefault("DRBD_CONF", "/etc/drbd.conf");
      List<String> query = List.of("drbdadm", "-c", file, "dstate", resource);
      try {
        var result = TimeLimitedProgram.run(query, new byte[0], Duration.ofSeconds(10));
        return result.hasExited()
            && result.exitCode() == 0
            && DrbdDiskStates.isSynchronized(result.output());
      } catch (IOException unknown) {
        return false; // fences, and keeps a ban
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  @Command(
      name = "fence-peer",
      description = "Mark the peer's data as outdated, and exit with 4; with 6 if it came first.",
      footer = "  drover drbd fence-peer r0")
  static final class FencePeer extends Handler {
    private static final int PEER_OUTDATED = 4;
    private static final int PEER_REFUSED = 6;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = Seconds.class,
        description =
            "How long to try (default: 9min). It must be shorter than DRBD's `cmd-timeout-long`, by default 10min.")
    private int timeoutSeconds = 540;

    @Override
    public Integer call() throws IOException, InputException {
      return repeat(Duration.ofSeconds(timeoutSeconds));
    }

    @Override
    int attempt(DrbdFencing fencing, CommandSender output) throws IOException, InputException {
      if (isSynchronized()) {
        return output.print(CommandResponse.rejected(resource + ": the peer is up to date"));
      }
      boolean isFirst = fencing.fencePeer();
      output.print(resource + (isFirst ? ": the peer" : ": this node") + " is outdated");
      return isFirst ? PEER_OUTDATED : PEER_REFUSED;
    }
  }

  @Command(
      name = "unfence-peer",
      description = "Allow the peer's promotion again after the resynchronization.",
      footer = "  drover drbd unfence-peer r0")
  static final class UnfencePeer extends Handler {
    /** Short, because DRBD waits for this handler. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Option(names = "--force", description = "Allow it even if that loses writes.")
    private boolean isForced;

    @Override
    public Integer call() throws IOException, InputException {
      return repeat(TIMEOUT);
    }

    @Override
    int attempt(DrbdFencing fencing, CommandSender output) throws IOException {
      String refusal =
          ": a node may be outdated\nhint: run this on the primary after the resynchronization";
      return fencing.unfencePeer(this::isSynchronized, isForced)
          ? output.print(resource + ": every node may be promoted again")
          : output.print(CommandResponse.rejected(resource + refusal));
    }
  }
}
