package dev.drover.cli.daemon;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.ShutdownTimeoutOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.daemon.SystemEnvironment;
import dev.drover.daemon.WorkerDaemon;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonLogger.LogOutput;
import dev.drover.format.InputException;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover worker}, which runs a worker node. */
@Command(
    name = "worker",
    // The units that release 0.7.0 has written use this name.
    aliases = "agent",
    description = {
      "Run a worker node, which runs resources and has no vote.",
      "`drover cluster init` or `drover cluster node add` declares it with `--worker`. The node connects to all members and runs the operations that the leader assigns. While no member is reachable, its resources continue to run. On SIGTERM it moves its resources to other nodes, and then exits. If systemd restarts it, its resources keep running."
    },
    footer = "  drover worker --reboot-after 60")
public final class WorkerDaemonCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();
  @Mixin private ShutdownTimeoutOption shutdown = new ShutdownTimeoutOption();

  @Option(
      names = "--reboot-after",
      paramLabel = "TIME",
      converter = Seconds.class,
      defaultValue = "0",
      description =
          "Reboot this machine if no member is reachable for this time (default: 0, never). Intended for nodes that have no fencing device.")
  private int rebootAfterSeconds;

  @Override
  public Integer call() throws IOException, InputException, InterruptedException {
    LogOutput.enable();
    SiteConfiguration configuration = site.readSite();
    if (configuration.role() != PeerRole.WORKER) {
      throw new UsageException(
          "found the role `%s` in the site file, expected `agent`"
              .formatted(configuration.role().text()));
    }
    if (rebootAfterSeconds < 0) {
      throw new UsageException("found `" + rebootAfterSeconds + "` seconds, expected 0 or more");
    }
    DaemonLogger daemonLogger = new DaemonLogger();
    if (SiteOption.reportRemoval(configuration, daemonLogger)) {
      return ExitCode.NODE_REMOVED.number();
    }
    WorkerDaemon daemon =
        new WorkerDaemon(
            configuration,
            new SystemEnvironment(configuration, shutdown.timeout(), daemonLogger),
            rebootAfterSeconds == 0 ? null : Duration.ofSeconds(rebootAfterSeconds),
            daemonLogger);
    site.follow(daemon.nodes());
    return shutdown.runUntilShutdown(daemon, true, daemonLogger);
  }
}
