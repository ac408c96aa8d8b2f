package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A copy of the rules of release 0.1.0, which a test edits as a user would. */
public final class FirstReleaseCopy {
  public static final Path FOLDER = assemble();
  private static final RuleFolder RELEASED = RuleFolder.readFiles(FOLDER);

  private final Map<String, String> files = RELEASED.textsByName();

  /**
   * Completes the stored files with the retired ones, which only the history of the project has.
   */
  private static Path assemble() {
    try {
      Path folder = Files.createTempDirectory(Path.of("target"), "rules-1-");
      String script =
          """
          set -eo pipefail
          git archive dd6e298:rules 5-act/connections.drl 6-order | tar -x -C "$0"
          cp -R src/test/resources/formats/rules-1/. "$0"
          """;
      Process process =
          new ProcessBuilder("bash", "-c", script, folder.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.onExit().join().exitValue())
          .as("needs the history of git: %s", output)
          .isZero();
      return folder;
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  public FirstReleaseCopy edit(String file, String text, String replacement) {
    assertThat(files.get(file)).contains(text);
    files.put(file, files.get(file).replace(text, replacement));
    return this;
  }

  public Map<String, String> files() {
    return files;
  }

  public RuleFolder rules() {
    return new StoredRules(files).ruleFiles();
  }

  public CopyConversion.Result convert() {
    return CopyConversion.convert(rules(), BuiltInRules.read());
  }
}
