package dev.drover.cli.simulation;

import dev.drover.cli.common.DefaultScheduler;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code drover test --watch}: runs the tests again whenever a file is saved. */
final class TestWatch {
  private static final int MAX_FILES_NAMED = 3;

  private final TestSuite suite;
  private final Path builtInRules = DefaultScheduler.installationFolder().resolve("rules");
  private final Path rules;
  private final FileWatcher watcher;
  private final PrintWriter out;
  private final PrintWriter err;

  /** Null until the current rules were loaded. */
  private @Nullable Scheduler scheduler;

  TestWatch(TestSuite suite, List<Path> paths, Path rules, PrintWriter out, PrintWriter err) {
    this.suite = suite;
    this.rules = rules;
    this.out = out;
    this.err = err;
    // A policy extends the built-in rules, which can be edited in a checkout.
    watcher =
        new FileWatcher(
            Stream.concat(paths.stream(), Stream.of(rules, builtInRules)).distinct().toList());
  }

  /** Runs until the process ends, the thread is interrupted, or nobody reads the output. */
  void run() {
    try {
      runTests();
      warmUpCompiler();
      while (!out.checkError()) {
        if (!watcher.hasChanges()) {
          out.println("Watching for changes. Press Ctrl-C to exit.");
          out.flush();
        }
        apply(watcher.awaitChanges());
        runTests();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void warmUpCompiler() {
    try {
      RuleEngine.warmUpCompiler(builtInRules);
    } catch (InvalidRulesException reportedByTests) {
      // The attempt has loaded most of the compiler, too.
    }
  }

  private void apply(Set<Path> changed) {
    Path here = FileWatcher.identity(Path.of(""));
    String names =
        changed.stream()
            .limit(MAX_FILES_NAMED)
            .map(file -> (file.startsWith(here) ? here.relativize(file) : file).toString())
            .collect(Collectors.joining(", "));
    int others = changed.size() - MAX_FILES_NAMED;
    out.println();
    out.println(
        "Changed: " + PrintableText.inLine(names) + (others > 0 ? " and " + others + " more" : ""));
    out.flush();
    suite.forgetFiles(changed);
    if (changed.stream().anyMatch(TestWatch::affectsRules)) {
      scheduler = null;
      suite.forgetResults();
    }
  }

  private static boolean affectsRules(Path file) {
    return file.toString().endsWith(".drl") || file.endsWith(PolicyManifest.FILE_NAME);
  }

  private void runTests() {
    try {
      suite.run(this::loadScheduler, watcher::hasChanges);
    } catch (InputException | IOException | RuntimeException failure) {
      Diagnostics.error(err, failure);
    }
    watcher.alsoWatch(suite.sources());
  }

  private Scheduler loadScheduler() {
    // From now on, a cluster file may change after it was read.
    watcher.alsoWatch(suite.sources());
    Scheduler loaded =
        scheduler == null ? SchedulerLoader.loadInBackground(rules, err).get() : scheduler;
    scheduler = loaded;
    return loaded;
  }
}
