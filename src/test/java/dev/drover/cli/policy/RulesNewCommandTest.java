package dev.drover.cli.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover rules new}. */
class RulesNewCommandTest {
  @TempDir private Path temp;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... words) {
    return Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
  }

  @Test
  void newRuleOfEachStageWorksWithItsScenario() throws Exception {
    Path folder = temp.resolve("mine");
    for (String stage : StageNames.ALL) {
      assertEquals(0, run("rules", "new", "--rules", folder.toString(), stage + "/in-" + stage));
    }
    assertTrue(Policy.isAt(folder));
    assertEquals(StageNames.ALL.size(), RuleFolder.readFiles(folder).files().size());
    assertEquals(0, run("rules", "check", folder.toString()), err::toString);
    assertTrue(out.toString().endsWith(", no problems\n"), err + "" + out);
    assertEquals(
        0,
        run("simulate", "--strict", "--rules", folder.toString(), folder.toString()),
        out::toString);
    assertEquals(7, out.toString().split("expectations passed in in-", -1).length - 1);
    assertEquals(
        0, run("test", "--strict", "--rules", folder.toString(), folder.toString()), out::toString);
    assertTrue(
        out.toString().contains("7 scenarios passed, 7 rule examples passed"), out::toString);
  }

  @Test
  void directoryWithOtherFilesBecomesAPolicy() throws Exception {
    Files.writeString(temp.resolve("README.md"), "ours");
    assertEquals(0, run("rules", "new", "--rules", temp.toString(), "3-score/a"));
    assertTrue(Policy.isAt(temp));
  }

  @Test
  void wholeCopyGetsNoManifest() throws Exception {
    for (String stage : StageNames.ALL) {
      Files.createDirectory(temp.resolve(stage));
    }
    assertEquals(0, run("rules", "new", "--rules", temp.toString(), "3-score/a"));
    assertEquals(64, run("rules", "edit", "--rules", temp.toString(), "A limit lifts a policy's"));
    assertFalse(Policy.isAt(temp));
  }

  @Test
  void keepsExistingFiles() throws Exception {
    Path rule = Files.createDirectories(temp.resolve("3-score")).resolve("a.drl");
    Files.writeString(rule, "// mine");
    assertEquals(64, run("rules", "new", "--rules", temp.toString(), "3-score/a"));
    assertEquals("// mine", Files.readString(rule));
    assertTrue(err.toString().contains("already exists"), err.toString());
  }

  @Test
  void explainsAWrongName() {
    assertEquals(64, run("rules", "new", "--rules", temp.toString(), "3-scores/a"));
    assertTrue(err.toString().contains("hint: did you mean `3-score`?"), err.toString());
    assertEquals(64, run("rules", "new", "--rules", temp.toString(), "../a"));
    assertEquals(64, run("rules", "new", "--rules", temp.toString(), "3-score/A b"));
  }
}
