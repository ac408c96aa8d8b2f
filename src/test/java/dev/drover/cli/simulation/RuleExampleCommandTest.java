package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code drover test} runs the examples of single rules. */
class RuleExampleCommandTest {
  private static final String EXAMPLE =
      """
      Hot nodes:
        fires:
          given:
            - NodeAttribute: {node: a, name: degrees, value: 80.5}
          concludes:
            - Hot: {node: a, degrees: 80.5}
        silent:
          - changed: {NodeAttribute: {value: 20}}
      """;

  @TempDir private static Path policy;
  @TempDir private Path tests;

  @BeforeAll
  static void writePolicy() throws IOException {
    Files.writeString(policy.resolve("policy.yaml"), "");
    writeRules(
        "1-assess",
        """
        declare Hot
          node : String
          degrees : double
        end
        rule "Hot nodes"
        when
          NodeAttribute($n : node, name == "degrees", $d : decimal, decimal > 70)
        then
          insertLogical(new Hot($n, $d));
        end
        rule "Hot nodes are emptied"
        when
          Hot($n : node)
        then
          insertLogical(Standby.of($n.substring(0, 1)));
        end
        """);
    writeRules(
        "8-verify",
        """
        rule "Owners"
        when
          Resource($r : id, !has("x-owner"))
        then
          insertLogical(Finding.ofResource("no-owner", $r, "it has no owner", "nobody is called"));
        end
        """);
    writeRules(
        "9-diagnose",
        """
        rule "Backups"
        when
          ObservedResource(name == "backup", !active)
        then
          insertLogical(new ClusterProblem("x-backup", ClusterProblem.Severity.WARNING, "backup", "No backups",
              RemedyKind.ENABLE_RESOURCE.of("backup")));
        end
        """);
  }

  private static void writeRules(String stage, String rules) throws IOException {
    Files.writeString(
        Files.createDirectories(policy.resolve(stage)).resolve("own.drl"),
        "import dev.drover.model.fact.*;\nimport dev.drover.model.problem.*;\n" + rules);
  }

  /** Returns the exit code, and then the output without the directory and the duration. */
  private String test(String examples, String... options) throws IOException {
    Path file = Files.writeString(tests.resolve("a.yaml"), examples);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    Stream<String> command = Stream.of("test", "--rules", policy.toString(), file.toString());
    int exitCode =
        Drover.run(out, out, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    return exitCode
        + "\n"
        + text.toString().replace(tests + "/", "").replaceAll(" \\([\\d.]+ s\\)", "");
  }

  @Test
  void runsOnlyTheNamedRule() throws IOException {
    assertThat(test(EXAMPLE, "--strict")).isEqualTo("0\n1 rule example passed\n");
  }

  @Test
  void showsWhatTheRuleConcludedInstead() throws IOException {
    String wrong = EXAMPLE.replace("degrees: 80.5", "degrees: 80").replace("20", "75");
    Path junit = tests.resolve("junit.xml");

    assertThat(test(wrong, "--junit", junit.toString()))
        .isEqualTo(
            """
            1
            FAILED: Hot nodes
              a.yaml:3, with the given facts
                expected: Hot: {node: a, degrees: 80.0}
                found:    Hot: {node: a, degrees: 80.5}
              a.yaml:8, changed {NodeAttribute: {value: 75}}
                expected: no conclusion
                found:    Hot: {node: a, degrees: 75.0}

            1 of 1 rule example failed
            """);
    assertThat(junit).content().contains("failures=\"1\"", "name=\"Hot nodes\"", "<failure");
  }

  @Test
  void reportsRuleThatThrows() throws IOException {
    String example =
        "Hot nodes are emptied: {fires: {given: {Hot: {node: ''}}, concludes: {Standby: a}}}";

    assertThat(test(example))
        .startsWith("1\nFAILED: Hot nodes are emptied")
        .contains("found:    an error: ", "StringIndexOutOfBoundsException");
  }

  @Test
  void warnsOfFactThatMakesNoDifference() throws IOException {
    String example = EXAMPLE.replace("given:\n", "given:\n      - Online: {node: a}\n");

    assertThat(test(example))
        .startsWith("0\nwarning: a.yaml:3: found the same conclusions without `Online: {node: a}`");
    assertThat(test(example, "--strict")).startsWith("1\n");
  }

  @Test
  void testsRulesThatOnlyReport() throws IOException {
    String examples =
        """
        Owners:
          fires:
            given: {Resource: {id: web}}
            concludes: {Finding: {check: copied from the failure}}
          silent:
            - changed: {Resource: {options: {x-owner: me}}}
        Backups:
          fires:
            given: {ObservedResource: {name: backup}}
            concludes:
              ClusterProblem:
                {id: x-backup, severity: WARNING, subject: backup, cause: No backups,
                 remedy: {kind: ENABLE_RESOURCE, subject: backup}}
        """;
    String found =
        test(examples).lines().filter(line -> line.contains("found:")).findFirst().orElseThrow();
    String corrected =
        examples.replace("Finding: {check: copied from the failure}", found.replace("found:", ""));

    assertThat(test(corrected)).isEqualTo("0\n2 rule examples passed\n");
  }

  @Test
  void doesNotCountForCoverageAndHasNoTags() throws IOException {
    assertThat(test(EXAMPLE, "--coverage")).contains("3 of 3 rules never fired", ": Hot nodes\n");
    assertThat(test(EXAMPLE, "--tags", "not @slow")).startsWith("0\n1 rule example passed");
    assertThat(test(EXAMPLE, "--tags", "@slow")).startsWith("65\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Hot nodes:       | Hot node:       | 1:1: found `Hot node`      | did you mean `Hot nodes`?",
        "fires:           | fire:           | 2:3: found `fire`          | did you mean `fires`?",
        "- Hot:           | - Hott:         | 6:9: found `Hott`          | did you mean `Hot`?",
        "name: degrees    | nam: degrees    | 4:34: found `nam`          | did you mean `name`?",
        "degrees: 80.5    | degrees: warm   | 6:33: found `warm`         | expected a number",
        "- Hot: {node: a, degrees: 80.5} | [] | 6:7: found no conclusion | under `silent`",
        "{NodeAttribute: {value: 20}} | {Online: a} | 8:25: found `Online` | one of the given facts",
      })
  void reportsMistakeWithItsPosition(String right, String wrong, String problem, String advice)
      throws IOException {
    assertThat(test(EXAMPLE.replace(right, wrong)))
        .startsWith("65\nerror: a.yaml:" + problem)
        .contains(advice);
  }
}
