package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.rules.RulePrecompiler.PrecompiledRules;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.drools.model.Rule;
import org.junit.jupiter.api.Test;

/** Tests that edited files are compiled alone, and joined with the precompiled rules. */
class RuleModelsTest {
  private static final RuleFolder BUILT_IN = RuleFolder.read(Path.of("rules"));
  private static final PrecompiledRules PACKAGED = PrecompiledRules.find();

  /** Relies on the imports of other files, as a rule may. */
  private static final String ADDED_RULE =
      """
      rule "%s"
      when
        Resource($r : id, id == "web")
        Node($n : id, name != "a")
      then
        insertLogical(new Ban($r, $n, "a test"));
      end
      """;

  @Test
  void precompiledRulesAreInTheOrderOfTheirFiles() {
    assertEquals(writtenNames(BUILT_IN), names(RuleModels.precompiled(PACKAGED)));
  }

  @Test
  void compilesOnlyEditedFilesAndKeepsTheOrder() {
    List<RuleFile> files = new ArrayList<>(BUILT_IN.files());
    RuleFile first = files.remove(0);
    RuleFile edited = new RuleFile(first.stage(), first.name(), "", first.text() + "// edited\n");
    RuleFile added = addedFile("web runs only on a");
    files.add(0, edited);
    files.set(5, added);
    RuleFolder folder = new RuleFolder(BUILT_IN.path(), files);

    RuleModels compiled = compileEdited(folder);

    assertEquals(
        writtenNames(new RuleFolder(folder.path(), List.of(edited, added))), names(compiled));
    assertEquals(writtenNames(folder), names(compiled.withUnchangedFiles(folder, PACKAGED)));
  }

  @Test
  void leavesOutDeletedFiles() {
    RuleFolder folder = new RuleFolder(BUILT_IN.path(), BUILT_IN.files().subList(1, 4));
    assertEquals(
        writtenNames(folder), names(compileEdited(folder).withUnchangedFiles(folder, PACKAGED)));
  }

  @Test
  void rejectsTheNameOfAnUnchangedRule() {
    List<RuleFile> files = new ArrayList<>(BUILT_IN.files());
    files.add(addedFile(writtenNames(BUILT_IN).get(0)));
    InvalidRulesException rejected =
        assertThrows(
            InvalidRulesException.class,
            () -> compileEdited(new RuleFolder(BUILT_IN.path(), files)));
    assertTrue(
        rejected.getMessage().contains("a name that no other rule has"), rejected::getMessage);
  }

  private static RuleFile addedFile(String rule) {
    return new RuleFile("3-score", "3-score/own.drl", "own.drl", ADDED_RULE.formatted(rule));
  }

  private static RuleModels compileEdited(RuleFolder folder) {
    return RuleModels.compiled(RuleCompiler.compileEdited(folder, PACKAGED::contains));
  }

  private static List<String> writtenNames(RuleFolder folder) {
    return RuleCatalogue.of(folder).rules().stream().map(RuleDescription::name).toList();
  }

  private static List<String> names(RuleModels models) {
    return models.rules().stream().map(Rule::getName).toList();
  }
}
