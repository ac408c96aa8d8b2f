package dev.drover.editor;

import static dev.drover.editor.TestEditor.answerOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the language server through its protocol. In the texts, {@code ^} marks the cursor. */
class RuleLanguageServerTest {
  private static final String HEAD =
      """
      import dev.drover.model.fact.*;
      declare Hot
        node : String
      end
      rule "Hot nodes"
      """;
  private static final String RULE =
      HEAD
          + """
          when
            NodeAttribute($n : node, name == "hot")
          then
            insertLogical(new Hot($n));
          end
          """;

  @TempDir private Path temp;
  private Path policy;
  private Path file;
  private TestEditor editor;

  @BeforeEach
  void startServer() throws IOException {
    policy = Files.createDirectories(temp.resolve("my policy"));
    Files.writeString(policy.resolve("policy.yaml"), "");
    file = policy.resolve("3-score/hot.drl");
    editor = new TestEditor();
  }

  @AfterEach
  void stopServer() throws Exception {
    editor.disconnect();
  }

  @Test
  void reportsErrorsAndWarningsOfUnsavedText() {
    editor.type(file, RULE.replace("name ==", "/* 🔥 */ nam ==").replace("\n", "\r\n"));
    assertThat(describeDiagnostics(file))
        .containsExactly(
            "Error 6:36-6:39 found `nam`, expected a field or method of `NodeAttribute` in rule `Hot nodes`\nhint: did you mean `name`?");

    editor.type(file, RULE.replace("new Hot($n)", "Standby.of($n)"));
    assertThat(describeDiagnostics(file))
        .singleElement()
        .asString()
        .startsWith("Warning 8:16-8:23 found `Standby`")
        .contains("move the rule to `2-fence`");

    editor.type(
        file, RULE.replace("NodeAttribute($n : node, name == \"hot\")", "Weight($n : node)"));
    assertThat(describeDiagnostics(file))
        .anyMatch(text -> text.contains("found `Weight`, expected its current name `ScoreOnNode`"));

    editor.type(file, RULE);
    assertThat(describeDiagnostics(file)).isEmpty();
  }

  @Test
  void pointsToErrorInAnotherFile() throws IOException {
    Path other = Files.createDirectories(policy.resolve("2-fence")).resolve("other.drl");
    Files.writeString(other, "rule \"Other\"\nsalience 1\nwhen\nthen\nend\n");

    editor.type(file, RULE);

    assertThat(describeDiagnostics(other)).singleElement().asString().startsWith("Error 1:0");
    assertThat(describeDiagnostics(file))
        .singleElement()
        .asString()
        .contains("an error in another file: " + other + ":2:1");
  }

  @Test
  void reportsFileOutsideOfStage() {
    file = policy.resolve("hot.drl");
    assertThat(complete("when Online(^")).contains("node");
    assertThat(describeDiagnostics(file)).singleElement().asString().contains("3-score/location");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1-assess   | when ^                                  | Online                | ScoreOnNode",
        "3-score    | when not Sc^                            | ScoreOnNode           | Precedes",
        "3-score    | when Online() ^                         | Hot                   | node",
        "9-diagnose | when ^                                  | ObservedResource      | Online",
        "3-score    | when accumulate(^                       | Active                | node",
        "3-score    | when Resource($r : ^                    | baseName              | node",
        "3-score    | when Resource(has(\")\"), !(is^         | isPrimitive()         | hashCode()",
        "3-score    | when Hot(^)                             | node                  | id",
        "3-score    | when Online($n : node) Active(node == ^ | $n                    | Role.PROMOTED",
        "3-score    | when Active(role == ^                   | Role.PROMOTED         | Online",
        "3-score    | when Active(role == Role.^              | PROMOTED              | values()",
        "3-score    | when Operation(name == Tasks.^          | MONITOR               | node",
        "3-score    | when ClassifiedResult(result.^          | isProbe()             | result",
        "3-score    | when $r : Resource() Active(node == $r.^ | id                   | node",
        "3-score    | when $r : Resource() then f($r.^        | id()                  | id",
        "3-score    | when ClassifiedResult($x : result) then f($x.^ | node()         | result()",
        "3-score    | when then ^                             | insertLogical         | Online",
        "3-score    | when then insertLogical(new ^           | ScoreOnNode           | Standby",
        "2-fence    | when then insertLogical(^               | Standby.of            | new NodeAttribute",
        "3-score    | when then insertLogical(^               | new Ban               | new Finding",
        "3-score    | when then insertLogical(Colocation.^    | of                    | withPull",
        "3-score    | when then f(Colocation.of(a(1), b).^    | withPull              | of",
        "3-score    | when then f(new Ban(Score.^             | MINUS_INFINITY        | negate()",
        "8-verify   | when then f(Finding.Severity.^          | BLOCKS_CHANGE         | ofResource",
      })
  void completesWhatFitsThePlaceAndStage(String stage, String code, String offered, String other) {
    file = policy.resolve(stage).resolve("hot.drl");
    assertThat(complete(code)).contains(offered).doesNotContain(other);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "when Online() // ^",
        "when Online(node == \"a^\")",
        "when Online(node == \"a^",
        "when Unknown().^",
        "when $a : $a.b Online(node == $a.^",
        "when )).^",
        "when then end ^"
      })
  void completesNothingElsewhere(String code) {
    assertThat(complete(code)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "when Prec^edes()                 | A task of one resource ends before",
        "when Resource(base^Name == $r)   | the resource's name without instance number",
        "when CurrentTime(ho^ur(\"UTC\")) | The hour of the day",
        "when then f(Standby.o^f($n));    | Creates a standby that no failure has caused",
        "when Active($r : role) then f($^r | Role $r",
      })
  void describesNameUnderCursor(String code, String description) {
    HoverParams request = new HoverParams(identifier(), typeWithCursor(HEAD + code));
    assertThat(answerOf(editor.documents().hover(request)).getContents().getRight().getValue())
        .contains(description);
  }

  @Test
  void leadsFromFactToRulesThatConcludeIt() throws IOException {
    String reader = "rule \"Reader\" when %s() then end";
    assertThat(findDefinitions(RULE + reader.formatted("H^ot")))
        .extracting(Location::getUri, place -> place.getRange().getStart().getLine())
        .containsExactly(tuple(file.toUri().toString(), 4));

    List<? extends Location> builtIn = findDefinitions(RULE + reader.formatted("Stand^by"));
    assertThat(builtIn).isNotEmpty();
    for (Location place : builtIn) {
      List<String> lines = Files.readAllLines(Path.of(URI.create(place.getUri())));
      String rest =
          String.join("\n", lines.subList(place.getRange().getStart().getLine(), lines.size()));
      assertThat(rest.substring(0, rest.indexOf("\nend"))).startsWith("rule ").contains("Standby.");
    }
    assertThat(findDefinitions(RULE + reader.formatted("Current^Time"))).isEmpty();
    assertThat(findDefinitions(RULE + "^")).isEmpty();
  }

  @Test
  void tellsShutdownFromLostEditor() throws Exception {
    assertThat(new TestEditor().disconnect()).isFalse();
    answerOf(editor.server().shutdown());
    editor.server().exit();
    assertThat(editor.disconnect()).isTrue();
  }

  private List<String> complete(String code) {
    CompletionParams request = new CompletionParams(identifier(), typeWithCursor(HEAD + code));
    List<CompletionItem> items = answerOf(editor.documents().completion(request)).getLeft();
    return items.stream().map(item -> item.getTextEdit().getLeft().getNewText()).toList();
  }

  private List<? extends Location> findDefinitions(String text) {
    DefinitionParams request = new DefinitionParams(identifier(), typeWithCursor(text));
    return answerOf(editor.documents().definition(request)).getLeft();
  }

  private Position typeWithCursor(String text) {
    editor.type(file, text.replace("^", ""));
    String[] lines = text.substring(0, text.indexOf('^')).split("\n", -1);
    return new Position(lines.length - 1, lines[lines.length - 1].length());
  }

  private TextDocumentIdentifier identifier() {
    return new TextDocumentIdentifier(file.toUri().toString());
  }

  private List<String> describeDiagnostics(Path path) {
    return editor.diagnosticsOf(path).stream().map(RuleLanguageServerTest::describe).toList();
  }

  private static String describe(Diagnostic diagnostic) {
    Range range = diagnostic.getRange();
    return "%s %d:%d-%d:%d %s"
        .formatted(
            diagnostic.getSeverity(),
            range.getStart().getLine(),
            range.getStart().getCharacter(),
            range.getEnd().getLine(),
            range.getEnd().getCharacter(),
            diagnostic.getMessage().getLeft());
  }
}
