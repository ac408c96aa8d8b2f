package dev.drover.policy;

import dev.drover.format.DurableFiles;
import dev.drover.rules.RuleEngine;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Provides the policies in docs/policies. They are compiled once, and all together. */
public final class RecipePolicies {
  public static final Path FOLDER = Path.of("docs/policies");

  private static final class Compiled {
    static final Scheduler SCHEDULER = compile();
  }

  private RecipePolicies() {}

  /** Returns a scheduler with the built-in rules and those of all policies. */
  public static Scheduler scheduler() {
    return Compiled.SCHEDULER;
  }

  /** Returns the manifest and the rules of a policy, by their paths in its directory. */
  public static Map<String, String> files(Path policy) throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (Path file : find(policy, ".drl")) {
      files.put(policy.relativize(file).toString(), Files.readString(file));
    }
    files.put("policy.yaml", Files.readString(policy.resolve("policy.yaml")));
    return files;
  }

  static List<Path> find(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private static Scheduler compile() {
    try {
      Path all = Files.createTempDirectory("policies");
      try {
        for (Path manifest : find(FOLDER, "policy.yaml")) {
          for (Map.Entry<String, String> file : files(manifest.getParent()).entrySet()) {
            Files.createDirectories(all.resolve(file.getKey()).getParent());
            Files.writeString(all.resolve(file.getKey()), file.getValue());
          }
        }
        return ShippedRules.scheduler(RuleEngine.load(all));
      } finally {
        DurableFiles.deleteWithoutSync(all);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns no-lagging-backup with a rule that fails in the minute after a fencing. */
  public static Map<String, String> misspelt() throws IOException {
    Map<String, String> files = files(FOLDER.resolve("no-lagging-backup"));
    files.put(
        "5-act/pause.drl",
        """
        import dev.drover.model.fact.*;
        rule "The service pauses after fencing"
        when
          CurrentTime($now : seconds)
          LastFencing(time > $now - 60, $time : time)
        then
          insertLogical(new StartNotBefore("wbe", $time + 5, "a pause"));
        end
        """);
    return files;
  }
}
