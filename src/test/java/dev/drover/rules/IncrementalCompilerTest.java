package dev.drover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.model.fact.CurrentTime;
import dev.drover.rules.IncrementalCompiler.Result;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.compiler.RuleCompiler.Strictness;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.drools.model.Rule;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.runtime.KieSession;

class IncrementalCompilerTest {
  private static final RuleFolder BUILT_IN = RuleFolder.read(Path.of("rules"));
  private static final PrecompiledRules PACKAGED = PrecompiledRules.find();
  private static final RuleDescription FIRST = RuleCatalogue.of(BUILT_IN).rules().get(0);

  /** Relies on the imports of other files, as a rule may. */
  private static final String BAN =
      """
      rule "%s"
      when
        Resource($r : id, id == "web")
        Node($n : id, name != "%s")
      then
        insertLogical(new Ban($r, $n, "a test"));
      end
      """;

  private static final String HOT = "declare Hot\n  node : String\nend\n";
  private static final String CONCLUDES =
      "rule \"concludes\" when CurrentTime() then insertLogical(new Hot(\"a\"));\nend\n";
  private static final String READS =
      "rule \"reads\" when Hot($n : node) then insertLogical(new Ban(\"web\", $n, \"hot\"));\nend\n";

  @TempDir private Path temp;
  private RuleCache cache;

  @BeforeEach
  void createCache() throws IOException {
    cache = new RuleCache(temp.resolve("rules"), Files.getOwner(temp).getName());
  }

  @Test
  void recognizesOnlyTheTextOfThePrecompiledRules() {
    assertThat(PACKAGED.wereCompiledFrom(BUILT_IN)).isTrue();
    assertThat(PACKAGED.wereCompiledFrom(editBuiltIn(text -> text.replace("==", "!=")))).isFalse();
    assertThat(PACKAGED.wereCompiledFrom(with(HOT))).isFalse();
  }

  @Test
  void precompiledRulesAreInTheOrderOfTheirFiles() {
    assertThat(RuleModels.precompiled(PACKAGED, stage -> true).rules())
        .map(Rule::getName)
        .isEqualTo(writtenNames(BUILT_IN));
  }

  @Test
  void decisionsLoadNoRuleThatOnlyReports() {
    List<String> classes = PACKAGED.modelClasses(StageNames.ALL::contains);

    assertThat(RuleModels.load(classes, getClass().getClassLoader()).rules())
        .map(rule -> rule.getAttribute(Rule.Attribute.AGENDA_GROUP))
        .hasSameElementsAs(StageNames.ALL);
  }

  @Test
  void eachStageHasItsOwnAndItsPrecompiledRules() {
    RuleFolder folder = with(BAN.formatted("one", "a"));
    Result result = load(folder);

    for (String stage : folder.stages()) {
      List<RuleFile> files =
          folder.files().stream().filter(file -> file.stage().equals(stage)).toList();
      assertThat(result.models().load(stage::equals).rules())
          .map(Rule::getName)
          .isEqualTo(writtenNames(new RuleFolder(folder.path(), files)));
    }
  }

  @Test
  void commentsAndLayoutNeedNoCompilation() {
    RuleFolder folder =
        editBuiltIn(text ->
            "/* it's new */\n"
                + text.replace("\nthen", " // rule \"x\" end\n\n\t then")
                    .replace("\n  ", "\n      "));

    assertThat(load(folder).compiledRules()).isEmpty();
  }

  @Test
  void deletedRulesAndFilesNeedNoCompilation() {
    RuleFolder edited = editBuiltIn(text -> text.replace(FIRST.text(), ""));
    RuleFolder folder = new RuleFolder(edited.path(), edited.files().subList(0, 4));

    assertThat(writtenNames(folder)).doesNotContain(FIRST.name());
    assertThat(load(folder).compiledRules()).isEmpty();
  }

  @Test
  void compilesOnlyTheRuleThatChanged() {
    String other = BAN.formatted("other", "a");
    assertThat(load(with(BAN.formatted("one", "a b") + other)).compiledRules())
        .containsExactly("one", "other");
    assertThat(load(with(BAN.formatted("one", "a  b") + other)).compiledRules())
        .containsExactly("one");
    assertThat(load(with("// moved\n" + other, BAN.formatted("one", "a b"))).compiledRules())
        .isEmpty();
  }

  @Test
  void rulesOfSeparateCompilationsShareDeclaredFacts() {
    load(with(HOT + CONCLUDES + BAN.formatted("unrelated", "a")));
    Result result = load(with(HOT + CONCLUDES, READS));

    assertThat(result.compiledRules()).containsExactly("reads");
    List<Rule> own =
        result.models().load(stage -> true).rules().stream()
            .filter(rule -> List.of("concludes", "reads").contains(rule.getName()))
            .toList();
    KieSession session =
        new RuleModels(own, result.models().load(stage -> true).loader())
            .build(null)
            .newKieSession();
    session.insert(new CurrentTime(0));
    session.getAgenda().getAgendaGroup("3-score").setFocus();
    assertThat(session.fireAllRules()).isEqualTo(2);
    session.dispose();
    assertThatThrownBy(() -> load(with(HOT.replace("node", "machine") + CONCLUDES, READS)))
        .hasMessageContaining("own1.drl:1");
    assertThat(load(with(BAN.formatted("unrelated", "a"))).compiledRules()).isEmpty();
  }

  @Test
  void rejectsMistakesOutsideOfRulesThatNeedNoCompilation() {
    assertThatThrownBy(() -> load(with("import java.io.File;"))).hasMessageContaining("own0.drl:1");
    assertThatThrownBy(() ->
            load(
                editBuiltIn(
                    text -> text.replace(FIRST.text(), "global String x;\n" + FIRST.text()))))
        .hasMessageContaining("`global`");
    assertThatThrownBy(() -> load(with("declare Hot\n  node : Thing\nend")))
        .hasMessageContaining("`Thing`");
    assertThatThrownBy(() ->
            load(
                editBuiltIn(
                    text -> text.replace(FIRST.text(), FIRST.text() + "\n" + FIRST.text()))))
        .hasMessageContaining("a name that no other rule has");
  }

  @Test
  void rejectsTheNameOfAnUnchangedRule() {
    assertThatThrownBy(() -> load(with(BAN.formatted(FIRST.name(), "a"))))
        .hasMessageContaining("a name that no other rule has");
  }

  @Test
  void keepsRulesInUnusualLayouts() {
    String oneLine = BAN.formatted("b", "a").replace('\n', ' ') + BAN.formatted("c", "a");
    Result result = IncrementalCompiler.load(with(oneLine), Strictness.NEW_RULES, PACKAGED, cache);

    assertThat(result.models().load(stage -> true).rules())
        .hasSize(writtenNames(BUILT_IN).size() + 2);
  }

  /** Loads a directory, and checks that the result has exactly its rules, in their order. */
  @Test
  void classesOfAnotherMachineNeedNoCompilationAndAreCached() {
    RuleFolder folder = with(HOT + CONCLUDES + READS);
    Result elsewhere = IncrementalCompiler.load(folder, Strictness.NEW_RULES, PACKAGED, null);
    CompiledPolicy sent =
        CompiledPolicy.parse(CompiledPolicy.of(elsewhere.compilations()).toText());

    assertThat(sent.fitsThisInstallation()).isTrue();
    assertThat(compileBeside(folder, sent.decode(), cache)).isEmpty();
    assertThat(load(folder).compiledRules()).isEmpty();
  }

  @Test
  void classesOfAnotherMachineAreCheckedLikeOwnOnes() throws IOException {
    RuleFolder folder = with(BAN.formatted("one", "a"));
    CompiledRules valid = load(folder).compilations().get(0);
    Map<String, byte[]> classes = new HashMap<>(valid.classes());
    try (InputStream usesFiles = RuleCache.class.getResourceAsStream("RuleCache.class")) {
      classes.put("Further", usesFiles.readAllBytes());
    }
    CompiledRules forbidden = new CompiledRules(valid.modelClasses(), classes, valid.ruleNames());

    assertThat(compileBeside(folder, List.of(forbidden), null)).containsExactly("one");
  }

  private static List<String> compileBeside(
      RuleFolder folder, List<CompiledRules> received, RuleCache ownCache) {
    return IncrementalCompiler.load(folder, Strictness.NEW_RULES, PACKAGED, ownCache, received)
        .compiledRules();
  }

  private Result load(RuleFolder folder) {
    Result result = IncrementalCompiler.load(folder, Strictness.NEW_RULES, PACKAGED, cache);
    assertThat(result.models().load(stage -> true).rules())
        .map(Rule::getName)
        .isEqualTo(writtenNames(folder));
    return result;
  }

  private static RuleFolder editBuiltIn(UnaryOperator<String> edit) {
    return new RuleFolder(
        BUILT_IN.path(),
        BUILT_IN.files().stream()
            .map(file ->
                new RuleFile(
                    file.stage(), file.name(), file.displayPath(), edit.apply(file.text())))
            .toList());
  }

  /** Returns the built-in files with a further file for each text. */
  private static RuleFolder with(String... texts) {
    List<RuleFile> files = new ArrayList<>(BUILT_IN.files());
    for (int i = 0; i < texts.length; i++) {
      files.add(
          5 + i, new RuleFile("3-score", "3-score/own" + i + ".drl", "own" + i + ".drl", texts[i]));
    }
    return new RuleFolder(BUILT_IN.path(), files);
  }

  private static List<String> writtenNames(RuleFolder folder) {
    return RuleCatalogue.of(folder).rules().stream().map(RuleDescription::name).toList();
  }
}
