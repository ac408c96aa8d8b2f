package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Migrates the files that a cluster might have stored, so that a test can use the result. */
public final class MigratedFolder {
  private MigratedFolder() {}

  static MigratedRules migrate(Map<String, String> files) {
    return RuleMigration.migrate(StoredRules.ofFiles(files));
  }

  /** Returns the names of all rules that decide, and requires that the policy has no mistake. */
  static List<String> ruleNames(Map<String, String> files) {
    List<Object> problems = new ArrayList<>();
    RuleCatalogue rules =
        RuleCatalogue.of(
            migrate(files)
                .rules()
                .policy()
                .orElseThrow()
                .extend(BuiltInRules.read(), problems::add));
    assertThat(problems).isEmpty();
    return rules.rules().stream().map(RuleDescription::name).toList();
  }

  /** Writes the migrated files into a directory, and returns that. */
  public static Path write(Path folder, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : migrate(files).rules().toFiles().entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue());
    }
    return folder;
  }

  /** Runs a command that must succeed, and returns its output. */
  static String run(Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int exitCode =
        Drover.run(out, out, Stream.of(words).map(String::valueOf).toArray(String[]::new));
    assertThat(exitCode).as(text::toString).isZero();
    return text.toString();
  }
}
