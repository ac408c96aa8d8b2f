package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ObservedRules;
import dev.drover.cli.common.RuleReview;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.watch.WatchLoop;
import dev.drover.format.InputException;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.scheduler.Scheduler;
import dev.drover.testing.TestRun;
import dev.drover.testing.TestSuite;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code drover test --watch}: runs the tests again whenever a file is saved. */
final class TestWatch {
  private final TestSuite suite;
  private final Path rules;
  private final @Nullable Path junitFile;
  private final WatchLoop loop;
  private final PrintWriter err;
  private final RuleReview review;

  private ObservedRules observed = new ObservedRules();

  /** Null until the current rules were loaded. */
  private @Nullable Scheduler scheduler;

  TestWatch(
      TestSuite suite,
      List<Path> paths,
      Path rules,
      @Nullable Path junitFile,
      PrintWriter out,
      PrintWriter err) {
    this.suite = suite;
    this.junitFile = junitFile;
    this.rules = rules;
    this.err = err;
    review = new RuleReview(rules);
    loop = new WatchLoop(Stream.concat(paths.stream(), Stream.of(rules)).toList(), out);
  }

  /** Runs until the process ends, the thread is interrupted, or nobody reads the output. */
  void run() {
    loop.run(changed -> {
      forget(changed);
      runTests();
    });
  }

  private void forget(Set<Path> changed) {
    suite.forgetFiles(changed);
    if (changed.stream().anyMatch(TestWatch::affectsRules)) {
      scheduler = null;
      observed = new ObservedRules();
      suite.forgetResults();
    }
  }

  private static boolean affectsRules(Path file) {
    return file.toString().endsWith(".drl") || file.endsWith(PolicyManifest.FILE_NAME);
  }

  private void runTests() {
    try {
      TestRun run = suite.run(this::loadScheduler, loop::hasChanges).orElse(null);
      if (run != null && junitFile != null) {
        run.writeJUnitReport(junitFile);
      }
      if (run != null && run.unreadableFiles().isEmpty()) {
        observed.print(err);
        review.print(suite.clusters(), true, err);
      }
    } catch (InputException | IOException | RuntimeException failure) {
      Diagnostics.error(err, failure);
    }
    loop.alsoWatch(suite.sources());
  }

  private Scheduler loadScheduler() {
    // From now on, a cluster file may change after it was read.
    loop.alsoWatch(suite.sources());
    Scheduler loaded =
        scheduler == null
            ? observed.observe(
                review.observe(() -> SchedulerLoader.loadInBackground(rules, err).get()))
            : scheduler;
    scheduler = loaded;
    return loaded;
  }
}
