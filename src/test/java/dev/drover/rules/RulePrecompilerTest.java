package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulePrecompilerTest {
  private static final Path SMALL_RULES = Path.of("src/test/resources/rules/small");

  @TempDir private Path one;
  @TempDir private Path other;

  @Test
  void compilesSameRulesToSameClasses() throws Exception {
    RulePrecompiler.precompile(SMALL_RULES, one);
    RulePrecompiler.precompile(SMALL_RULES, other);
    assertEquals(files(one), files(other));
    assertTrue(files(one).size() > 5, files(one).toString());
    assertEquals(
        Files.readString(one.resolve(PrecompiledRules.LIST_RESOURCE)),
        Files.readString(other.resolve(PrecompiledRules.LIST_RESOURCE)));
  }

  @Test
  void classesDoNotContainPathOfRules() {
    RuleFolder folder = RuleFolder.read(SMALL_RULES.toAbsolutePath());
    RuleCompiler.compile(folder)
        .classes()
        .forEach((name, bytes) -> {
          String text = new String(bytes, StandardCharsets.ISO_8859_1);
          assertFalse(text.contains(SMALL_RULES.toAbsolutePath().toString()), name);
        });
  }

  @Test
  void doesNotRecompileUnchangedRules() throws Exception {
    RulePrecompiler.precompile(SMALL_RULES, one);
    Path list = one.resolve(PrecompiledRules.LIST_RESOURCE);
    Files.setLastModifiedTime(list, FileTime.fromMillis(0));
    RulePrecompiler.precompile(SMALL_RULES, one);
    assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(list));
  }

  @Test
  void writesEmptyListsWithoutRules() throws Exception {
    RulePrecompiler.precompile(one.resolve("none"), other);
    assertNoClasses();
  }

  @Test
  void brokenRulesDoNotStopTheBuild() throws Exception {
    Path rules =
        RuleFolderWriter.writeFolder(
            one.resolve("rules"), "1-a/a.drl", RuleFolderWriter.ruleText("r", "  Nothing()", ""));
    RulePrecompiler.precompile(rules, other);
    assertNoClasses();
  }

  private void assertNoClasses() throws IOException {
    assertEquals(
        List.of(
            Path.of(RuleClassPreloader.CLASS_LIST_RESOURCE),
            Path.of(PrecompiledRules.LIST_RESOURCE)),
        files(other));
    assertEquals("", Files.readString(other.resolve(RuleClassPreloader.CLASS_LIST_RESOURCE)));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> found = Files.walk(folder)) {
      return found.filter(Files::isRegularFile).map(folder::relativize).sorted().toList();
    }
  }
}
