package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A copy of the rules of release 0.1.0, which a test edits as a user would. Only the history of the
 * project has its retired files. Without it, today's files take their place.
 */
public final class FirstReleaseCopy {
  private static final boolean HAS_HISTORY = run("git cat-file -e dd6e298:rules", Path.of("."));
  public static final Path FOLDER = assemble();
  private static final RuleFolder RELEASED = RuleFolder.readFiles(FOLDER);

  private final Map<String, String> files = RELEASED.textsByName();

  /** Skips a test that needs the retired rules if they are not available. */
  public static void assumeRetiredRules() {
    assumeTrue(HAS_HISTORY, "needs commit dd6e298, which this checkout does not have");
  }

  private static Path assemble() {
    try {
      Path folder = Files.createTempDirectory(Path.of("target"), "rules-1-");
      String missingFiles =
          HAS_HISTORY
              ? "git archive dd6e298:rules 5-act/connections.drl 6-order"
              : "tar -c -C rules 4-place/bundles.drl 4-place/groups.drl 5-act/remote-fencing.drl 6-order";
      String script =
          missingFiles + " | tar -x -C \"$0\" && cp -R src/test/resources/formats/rules-1/. \"$0\"";
      assertThat(run(script, folder)).as(script).isTrue();
      return folder;
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private static boolean run(String script, Path argument) {
    try {
      return new ProcessBuilder("bash", "-o", "pipefail", "-c", script, argument.toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException noShell) {
      throw new UncheckedIOException(noShell);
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
    assumeRetiredRules();
    return CopyConversion.convert(rules(), BuiltInRules.read());
  }
}
