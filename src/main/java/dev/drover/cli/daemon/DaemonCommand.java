package dev.drover.cli.daemon;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.cli.common.ShutdownTimeoutOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.daemon.DaemonEnvironment;
import dev.drover.daemon.MemberDaemon;
import dev.drover.daemon.SystemEnvironment;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonLogger.LogOutput;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover daemon}, which runs a member or a witness. */
@Command(
    name = "daemon",
    description = {
      "Run the daemon of a member or a witness.",
      "The site file sets the role. A member runs resources, keeps a copy of the cluster state, and decides while it is the leader. A witness only votes. On SIGTERM a member moves its resources to other nodes, and then exits. If systemd restarts it, its resources keep running."
    },
    footer = "  drover daemon --site /etc/drover/site.yaml")
public final class DaemonCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Mixin private ShutdownTimeoutOption shutdown = new ShutdownTimeoutOption();

  @Option(names = "--check", description = "Only check the site file, and start nothing.")
  private boolean isCheck;

  @Override
  public Integer call() throws IOException, InputException, InterruptedException {
    LogOutput.enable();
    SiteConfiguration configuration = site.readSite();
    if (isCheck) {
      return ExitCode.OK.number();
    }
    if (configuration.role() != PeerRole.MEMBER && configuration.role() != PeerRole.WITNESS) {
      throw new UsageException(
          "found the role `%s` in the site file, expected `member` or `witness`"
              .formatted(configuration.role().text()));
    }
    DaemonLogger daemonLogger = new DaemonLogger();
    if (SiteOption.reportRemoval(configuration, daemonLogger)) {
      return ExitCode.NODE_REMOVED.number();
    }
    PlannerLoader rules =
        new PlannerLoader(
            DefaultScheduler.installationFolder().resolve("rules"),
            new TransitionPlannerLoader(configuration.timeouts().restart()),
            daemonLogger);
    if (configuration.role() == PeerRole.MEMBER) {
      // During a restart, the role checks of this node fail until the daemon has started.
      rules.preloadShippedRules(task -> DaemonThreads.start("built-in rules", task));
    }
    DaemonEnvironment environment =
        new SystemEnvironment(configuration, shutdown.timeout(), daemonLogger);
    MemberDaemon daemon = new MemberDaemon(configuration, environment, rules, daemonLogger);
    // Exit without moving resources, so that a new process reads the log again as after a crash.
    var unused =
        daemon
            .replicationFailed()
            .thenAccept(reason -> Runtime.getRuntime().halt(ExitCode.INPUT_OUTPUT.number()));
    site.follow(daemon.nodes());
    return shutdown.runUntilShutdown(
        daemon, configuration.role() != PeerRole.WITNESS, daemonLogger);
  }
}
