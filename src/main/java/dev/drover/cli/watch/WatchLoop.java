package dev.drover.cli.watch;

import dev.drover.format.PrintableText;
import dev.drover.loading.FileWatcher;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Does some work, and repeats it whenever a rule or an input is saved. */
public final class WatchLoop {
  private static final int MAX_FILES_NAMED = 3;

  private final Path builtInRules = BuiltInRules.path();
  private final FileWatcher watcher;
  private final PrintWriter out;

  /** Watches files, all files below directories, and the built-in rules. */
  public WatchLoop(List<Path> paths, PrintWriter out) {
    this.out = out;
    // A policy extends the built-in rules, which can be edited in a checkout.
    watcher =
        new FileWatcher(Stream.concat(paths.stream(), Stream.of(builtInRules)).distinct().toList());
  }

  /** Adds files to watch, whatever their names are. */
  public void alsoWatch(Set<Path> files) {
    watcher.alsoWatch(files);
  }

  /** Returns whether the work that is under way will be repeated anyway. */
  public boolean hasChanges() {
    return watcher.hasChanges();
  }

  /**
   * Runs until the process ends, the thread is interrupted, or nobody reads the output.
   *
   * @param work receives the files that have changed; none at the first time
   */
  public void run(Consumer<Set<Path>> work) {
    try {
      work.accept(Set.of());
      warmUpCompiler();
      while (!out.checkError()) {
        if (!watcher.hasChanges()) {
          out.println("Watching for changes. Press Ctrl-C to exit.");
          out.flush();
          // Only a full collection unloads the classes of the rules before the last edit.
          System.gc();
        }
        Set<Path> changed = watcher.awaitChanges();
        announce(changed);
        work.accept(changed);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void warmUpCompiler() {
    try {
      RuleEngine.warmUpCompiler(builtInRules);
    } catch (InvalidRulesException reportedByWork) {
      // The attempt has loaded most of the compiler, too.
    }
  }

  private void announce(Set<Path> changed) {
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
  }
}
