package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.Tasks;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.TaskConstants;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskCheckTest {
  private static final FactVocabulary VOCABULARY = FactVocabulary.ofModel();

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          Node() ~ insertLogical(Precedes.always("a", "strat", "b", "start")); ~ strat
          Node() ~ insertLogical(Precedes.ifPossible("a", "stop", "b", "Start").within("x")); ~ Start
          Node() ~ insertLogical(new Precedes("a", "stop", "b", "", true, "")); ~ ^^
          Node() ~ insertLogical(Precedes.always("a", Tasks.RUNNING, "b", Tasks.START)); ~ running
          Node() ~ insertLogical(new RecoveryTask("a", "n", "start")); ~ start
          Node($p : position) ~ insertLogical(new FailureIsFatal($p > 0 ? "stop" : "strat")); ~ strat
          Node() ~ String t = "strat"; insertLogical(new OwnTaskOrder(t, "stop")); ~ strat
          Node() ~ insertLogical(new RoleBlocked("a", Role.STARTED, Cause.waitsFor("b", "stpo"))); ~ stpo
          Node() ~ insertLogical(Finding.ofCluster("a", "b", "c").atOperation("stpo")); ~ stpo
          Operation(name == "moniter") ~ ^^ ~ moniter
          Operation("moniter" != name) ~ ^^ ~ moniter
          Operation(name == "stop" || == "strat") ~ ^^ ~ strat
          Operation(name not in ("stop", "strat")) ~ ^^ ~ strat
          Operation(name.equals("strat")) ~ ^^ ~ strat
          Operation(name.startsWith("migrate-")) ~ ^^ ~ migrate-
          Operation(name matches "strat|stpo") ~ ^^ ~ strat|stpo
          Operation(List.of("stop", "strat").contains(name)) ~ ^^ ~ strat
          Operation($t : name == "strat") ~ ^^ ~ strat
          Operation($t : name) Node($t == "strat") ~ ^^ ~ strat
          $o : Operation() Node($o.name() == "strat") ~ ^^ ~ strat
          ClassifiedResult(result.operation == "migrate-to") ~ ^^ ~ migrate-to
          OrderPair(firstAction == "monitor") ~ ^^ ~ monitor
          $c : OperationResultCodes() Node($c.matches("strat", 0, 0, 0)) ~ ^^ ~ strat
          not (Node() and CountedFailure(operation == "strat")) ~ ^^ ~ strat
          accumulate(Operation($t : name); $n : sum($t == "strat" ? 1 : 0)) ~ ^^ ~ strat
          Operation($t : name) ~ insertLogical(new Online("strat".equals($t) ? "a" : "b")); ~ strat
          Operation($t : name) ~ switch ($t) { case "strat": insertLogical(new Online("a")); } ~ strat
          """)
  void reportsLiteralThatIsNoPossibleTask(String when, String then, String found) {
    assertThat(check(when, then)).extracting(RuleProblem::found).containsExactly(found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          Node() ~ insertLogical(Precedes.always("strat", Tasks.STOP, "b", "start"));
          Node() ~ insertLogical(new Cause(Cause.Kind.NO_PEER, "a", ""));
          Operation(name == Tasks.custom("backup"), resource == "strat") ~ ^^
          Operation(name in (Tasks.PROBE, "reload-agent"), name.startsWith("migrate_")) ~ ^^
          Operation(name matches "st.*", name.equalsIgnoreCase("Stop")) ~ ^^
          Node(name == "strat") Resource(standard == "stonith") ~ ^^
          """)
  void acceptsPossibleTasksAndOtherText(String when, String then) {
    assertThat(check(when, then)).isEmpty();
  }

  @Test
  void problemHasPositionAndSuggestion() {
    assertThat(check("Precedes(firstTask == Tasks.STOP, nextTask == \"strat\")", "").get(0))
        .asString()
        .startsWith("a.drl:4:47: found `strat`, expected one of the tasks `Tasks.START`, ")
        .endsWith("hint: did you mean `Tasks.START`?");
  }

  @Test
  void eachConstantIsTheTextOfItsTask() throws ReflectiveOperationException {
    for (Task task : TaskRange.ANY.tasks()) {
      assertThat(Tasks.class.getField(task.name()).get(null)).isEqualTo(task.text());
      assertThat(TaskConstants.inline(TaskConstants.nameOf(task)).strip())
          .isEqualTo('"' + task.text() + '"');
    }
  }

  @Test
  void eachFieldThatHasTheNameOfATaskIsChecked() {
    List<RecordComponent> fields =
        VOCABULARY.typeNames().stream()
            .flatMap(name -> VOCABULARY.find(name).stream())
            .filter(type -> type.isRecord() && type.getPackage() == Tasks.class.getPackage())
            .flatMap(type -> Stream.of(type.getRecordComponents()))
            .filter(field -> field.getType() == String.class)
            .filter(field -> field.getName().matches("task|operation.*|.+(Task|Action)"))
            .toList();
    assertThat(fields)
        .isNotEmpty()
        .allMatch(field -> field.getAccessor().isAnnotationPresent(NamesTask.class));
  }

  @Test
  void constantDoesNotChangeTheFingerprintOfARule() {
    assertThat(fingerprint("Operation(name == Tasks.STOP)"))
        .isEqualTo(fingerprint("Operation(name == \"stop\")"))
        .isNotEqualTo(fingerprint("Operation(name == Tasks.START)"));
  }

  private static String fingerprint(String when) {
    return RuleFingerprint.of(RuleCatalogue.of(folder(when, "")).rules().get(0));
  }

  private static RuleFolder folder(String when, String then) {
    String text =
        "import dev.drover.model.fact.*;\n" + RuleFolderWriter.ruleText("A rule", when, then);
    return new RuleFolder(
        Path.of(""), List.of(new RuleFile("6-order", "6-order/a.drl", "a.drl", text)));
  }

  private static List<RuleProblem> check(String when, String then) {
    List<RuleProblem> problems = new ArrayList<>();
    RuleFolder folder = RuleCompiler.translate(folder(when, then));
    RuleCompiler.rulesOf(RuleCompiler.parse(folder, problems))
        .forEach(rule ->
            TaskCheck.check(rule, VOCABULARY, new ProblemLocator(folder.files().get(0)), problems));
    return problems;
  }
}
