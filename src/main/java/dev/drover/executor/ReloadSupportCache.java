package dev.drover.executor;

import dev.drover.executor.ReloadSupportCache.ReloadSupport;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Asks each OCF agent once how it reloads, which parameters are private and which timeouts it
 * advises, and again when its file changes.
 *
 * <p>An agent that gives no valid metadata in time counts as one that cannot reload, and is logged
 * once. If it did not answer at all, the next operation asks it again but does not wait.
 */
public final class ReloadSupportCache {
  /** Port: reads from an agent's metadata how it reloads. */
  @FunctionalInterface
  public interface ReloadSupportReader {
    /**
     * Reads metadata.
     *
     * @param agent the agent's name for error messages
     * @return nothing if the agent cannot reload
     * @throws InvalidMetadataException if the text is no metadata; the message is one line with
     *     position and reason
     */
    Optional<ReloadSupport> read(String agent, String text) throws InvalidMetadataException;

    /** Returns the parameters that metadata mark as private. */
    default List<String> readPrivateParameters(String agent, String text)
        throws InvalidMetadataException {
      return List.of();
    }

    /** Returns the longest timeout that metadata advise for each action. */
    default Map<String, Duration> readTimeouts(String agent, String text)
        throws InvalidMetadataException {
      return Map.of();
    }
  }

  /**
   * The reload task of an OCF agent, and the parameters that it cannot reload.
   *
   * @param task {@link #RELOAD_AGENT}, or {@link #RELOAD} for agents before OCF 1.1
   */
  record ReloadSupport(String task, NonReloadableParameters nonReloadableParameters) {
    /** Applies changed parameters, since OCF 1.1. */
    public static final String RELOAD_AGENT = "reload-agent";

    /**
     * Applies changed parameters before OCF 1.1. Since then, it reloads the service's own
     * configuration.
     */
    public static final String RELOAD = "reload";
  }

  /** The longest time that an operation waits for metadata. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** More agents than one machine has. Beyond this limit, the oldest entry is removed. */
  private static final int MAX_AGENTS = 500;

  private final ProgramRunner programRunner;
  private final ReloadSupportReader reader;
  private final Consumer<String> logger;
  private final Map<Path, CachedSupport> supportByFile = new LinkedHashMap<>();
  private final Map<Path, List<String>> privateParameters = new ConcurrentHashMap<>();
  private final Map<Path, Map<String, Duration>> timeouts = new ConcurrentHashMap<>();

  /**
   * The reload support of one version of an agent.
   *
   * @param support fails if the agent did not answer
   * @param isFirstRequest whether this version was not asked before
   */
  private record CachedSupport(
      FileTime modifiedAt,
      CompletableFuture<Optional<ReloadSupport>> support,
      boolean isFirstRequest) {}

  /**
   * Creates an empty cache.
   *
   * @param programRunner runs the agents; should have no other work, so that they start at once
   * @param logger receives one warning about each agent without valid metadata
   */
  public ReloadSupportCache(
      ProgramRunner programRunner, ReloadSupportReader reader, Consumer<String> logger) {
    this.programRunner = programRunner;
    this.reader = reader;
    this.logger = logger;
  }

  /**
   * Returns how an agent reloads, or nothing if it cannot or does not say.
   *
   * @param environment the agent's environment for the metadata request
   * @return completes within {@link #TIMEOUT}; the caller may complete it earlier
   */
  synchronized CompletableFuture<Optional<ReloadSupport>> reloadSupport(
      AgentId agent, Path file, Map<String, String> environment) {
    FileTime modifiedAt;
    try {
      modifiedAt = Files.getLastModifiedTime(file);
    } catch (IOException missing) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    CachedSupport cached = supportByFile.get(file);
    boolean isNewVersion = cached == null || !cached.modifiedAt.equals(modifiedAt);
    CachedSupport current =
        cached == null || isNewVersion || cached.support.isCompletedExceptionally()
            ? new CachedSupport(
                modifiedAt, requestMetadata(agent, file, environment, isNewVersion), isNewVersion)
            : cached;
    store(file, current);
    CompletableFuture<Optional<ReloadSupport>> support =
        current.support.exceptionally(none -> Optional.empty());
    return current.isFirstRequest || support.isDone()
        ? support.completeOnTimeout(Optional.empty(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        : CompletableFuture.completedFuture(Optional.empty());
  }

  /**
   * Returns the private parameters of an agent, as far as {@link #reloadSupport} has found them.
   */
  List<String> privateParameters(Path file) {
    return privateParameters.getOrDefault(file, List.of());
  }

  /** Returns the advice for an action, as far as {@link #reloadSupport} has found it. */
  Optional<Duration> advisedTimeout(Path file, String action) {
    return Optional.ofNullable(timeouts.getOrDefault(file, Map.of()).get(action));
  }

  private void store(Path file, CachedSupport current) {
    supportByFile.put(file, current);
    if (supportByFile.size() > MAX_AGENTS) {
      Path oldest = supportByFile.keySet().iterator().next();
      supportByFile.remove(oldest);
      privateParameters.remove(oldest);
      timeouts.remove(oldest);
    }
  }

  private CompletableFuture<Optional<ReloadSupport>> requestMetadata(
      AgentId agent, Path file, Map<String, String> environment, boolean isFirstRequest) {
    Program program = new Program(List.of(file.toString(), "meta-data"), environment, "", TIMEOUT);
    CompletableFuture<ProgramResult> metadata = programRunner.resultOf(program);
    return metadata.thenApply(programResult -> {
      try {
        Optional<ReloadSupport> support = parse(agent, programResult);
        privateParameters.put(
            file, reader.readPrivateParameters(agent.toString(), programResult.output()));
        timeouts.put(file, reader.readTimeouts(agent.toString(), programResult.output()));
        return support;
      } catch (InvalidMetadataException e) {
        if (isFirstRequest && programResult.endKind() != EndKind.CANCELLED) {
          logger.accept(warning(String.valueOf(e.getMessage()), agent, file));
        }
        if (hasNotAnswered(programResult)) {
          throw new CancellationException("no metadata for " + agent);
        }
        return Optional.empty();
      }
    });
  }

  private Optional<ReloadSupport> parse(AgentId agent, ProgramResult programResult)
      throws InvalidMetadataException {
    if (programResult.endKind() == EndKind.EXITED && programResult.exitCode() == OcfExitCode.OK) {
      return reader.read(agent.toString(), programResult.output());
    }
    String found =
        switch (programResult.endKind()) {
          case EXITED -> "the exit code `%d`, expected `0`".formatted(programResult.exitCode());
          case TIMED_OUT -> "no answer within %d s".formatted(TIMEOUT.toSeconds());
          case CANCELLED, NOT_STARTED -> "an agent that cannot be run";
        };
    throw new InvalidMetadataException("metadata of %s: found %s".formatted(agent, found));
  }

  private static boolean hasNotAnswered(ProgramResult programResult) {
    return programResult.endKind() != EndKind.EXITED
        || AgentResult.isSignal(programResult.exitCode());
  }

  private static String warning(String problem, AgentId agent, Path file) {
    return "%s: resources of `%s` are not reloaded but restarted when parameters change; hint: check the output of `%s meta-data`"
        .formatted(problem, agent, file);
  }
}
