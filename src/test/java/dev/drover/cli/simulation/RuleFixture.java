package dev.drover.cli.simulation;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Writes policies, and runs commands on them. */
final class RuleFixture {
  private static final String IMPORTS =
      "import dev.drover.model.Score;\nimport dev.drover.model.fact.*;\nimport java.util.List;\n";

  /** The exit code of a command, and its two outputs. */
  record Result(int exitCode, String out, String err) {}

  private RuleFixture() {}

  /** Adds a file of rules to a policy, which is created if necessary. */
  static void addRules(Path policy, String stage, String rules) throws IOException {
    Files.writeString(
        Files.createDirectories(policy.resolve(stage)).resolve("rules.drl"), IMPORTS + rules);
    if (!Files.exists(policy.resolve("policy.yaml"))) {
      Files.createFile(policy.resolve("policy.yaml"));
    }
  }

  static Result run(Object... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Drover.run(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Stream.of(words).map(Object::toString).toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }
}
