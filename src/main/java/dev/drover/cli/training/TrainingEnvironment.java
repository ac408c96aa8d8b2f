package dev.drover.cli.training;

import dev.drover.daemon.SystemEnvironment;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.StartGuards;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.model.PacemakerState;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a daemon that runs only to load classes. A real daemon may run on the same
 * machine, so this one has no access to anything that they would share.
 */
final class TrainingEnvironment extends SystemEnvironment {

  private final Path runtimeFolder;

  TrainingEnvironment(SiteConfiguration site, DaemonLogger logger) throws IOException {
    super(site, Duration.ZERO, logger);
    runtimeFolder = site.dataFolder().resolveSibling("run");
  }

  @Override
  public Path runtimeFolder() {
    return runtimeFolder;
  }

  @Override
  public UnitWatch unitWatch() {
    return UnitWatch.NONE;
  }

  @Override
  public TimeoutAdvisor timeoutAdvisor() {
    return TimeoutAdvisor.ASSUMING;
  }

  @Override
  public StartGuards startGuards() {
    return (resources, unguarded, whenEnded) -> whenEnded.accept(Optional.empty());
  }

  @Override
  public @Nullable AutostartFinder autostartFinder() {
    return null;
  }

  @Override
  public AutoCloseable serveAgentTools(ToolRequestFolder.RequestHandler handler) {
    return () -> {};
  }

  @Override
  public AutoCloseable watchPacemaker(Consumer<PacemakerState> listener) {
    listener.accept(PacemakerState.STOPPED);
    return () -> {};
  }

  @Override
  public void rebootOrPowerOff(String action) {}
}
