package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.nio.file.Path;
import java.util.Map;

/**
 * A copy of the rules of release 0.1.0, which a test edits as a user would. Without the history of
 * the project, such a test is skipped.
 */
public final class FirstReleaseCopy {
  private final Map<String, String> files = RuleFolder.readFiles(folder()).textsByName();

  /** Returns the directory with the unedited rules. */
  public static Path folder() {
    return ReleasedRules.folder("0.1.0");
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

  /** Returns the policy that this copy amounts to. */
  public MigratedRules convert() {
    return MigratedFolder.migrate(files);
  }
}
