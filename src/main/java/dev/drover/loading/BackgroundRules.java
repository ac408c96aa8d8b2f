package dev.drover.loading;

import dev.drover.format.DaemonThreads;
import dev.drover.rules.RuleClassPreloader;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Loads rules on another thread, because that takes most of the time of a short command. */
public final class BackgroundRules {
  private static volatile @Nullable FutureTask<RuleEngine> preloaded;

  private BackgroundRules() {}

  /** Starts loading the built-in rules, for the later calls of this process. */
  public static void preloadBuiltIn() {
    RuleClassPreloader.start();
    preloaded = start(() -> RuleEngine.load(BuiltInRules.path()));
  }

  /** Returns the loading of the built-in rules, if it has been started. */
  public static Optional<FutureTask<RuleEngine>> findPreloaded() {
    return Optional.ofNullable(preloaded);
  }

  /** Returns the built-in rules, which may have been preloaded. */
  public static RuleEngine loadBuiltIn() {
    return findPreloaded()
        .map(BackgroundRules::waitFor)
        .orElseGet(() -> RuleEngine.load(BuiltInRules.path()));
  }

  /** Starts loading rules, and prepares their first session. */
  public static FutureTask<RuleEngine> start(Supplier<RuleEngine> loader) {
    FutureTask<RuleEngine> loading =
        new FutureTask<>(() -> {
          RuleEngine engine = loader.get();
          engine.openSession().close();
          return engine;
        });
    DaemonThreads.start("rules", loading);
    return loading;
  }

  /** Returns the result of a task that reads rules, or throws its unchecked exception. */
  public static <T> T waitFor(FutureTask<T> loading) {
    try {
      return loading.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException problem) {
        throw problem;
      }
      throw new IllegalStateException(failed.getCause());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }
}
