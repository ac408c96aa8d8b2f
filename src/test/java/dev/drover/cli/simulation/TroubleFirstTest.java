package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code drover why} begins with the trouble, and with the event that began it. */
class TroubleFirstTest {
  private static final String INPUTS = "src/test/resources/explanations/trouble/";

  /** A comment with the first sentence precedes each scenario. */
  private static final Pattern EXPECTED = Pattern.compile(" *# why (\\S+): (.*)");

  @TestFactory
  Stream<DynamicTest> firstSentenceNamesTheCause() throws IOException {
    String file = INPUTS + "outages.feature";
    List<String> lines = Files.readAllLines(Path.of(file));
    List<DynamicTest> tests = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher expected = EXPECTED.matcher(lines.get(i));
      String scenario = file + ":" + (i + 2);
      if (expected.matches()) {
        tests.add(
            DynamicTest.dynamicTest(
                lines.get(i + 1).strip(),
                () ->
                    assertThat(firstSentence("why " + expected.group(1) + " " + scenario))
                        .isEqualTo(expected.group(2))));
      }
    }
    assertThat(tests).hasSizeGreaterThanOrEqualTo(30);
    return tests.stream();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          why db-clone @maintenance.feature | db-clone is in an unknown state: node1 has to be fenced | the cluster is in maintenance
          why validator @no-blocks.feature | validator runs on node1, but no node has had a new block since 0:01: | Drover treats that as a halt, and does nothing
          why validator @no-blocks.feature --at 1 | validator runs on node1: | score
          why relay @split.feature | relay is in an unknown state: it may still run on node2 | fencing is disabled
          why address @node-check.feature | address runs on node2: | node1 is unhealthy (its check `files` fails)
          why reports @capacity.feature | reports does not run: node1 is in standby | lacks capacity
          why reports @capacity-after-fencing.feature | reports does not run: node1 was fenced | lacks capacity
          why machine @guest.feature | machine runs on a: it was restarted | db failed on vm
          why db-clone @not-eligible.feature | db | n2 is in standby (also not eligible for promotion)
          """)
  void beginsWithTheTrouble(String command, String beginning, String cause) {
    assertThat(firstSentence(command)).startsWith(beginning).contains(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          why db-clone @maintenance.feature | a pair fences no member during maintenance | without fencing
          simulate --timeline @maintenance.feature | node1 has to be fenced | without fencing
          simulate --timeline @node-check.feature | the health of node1 (its check `files` fails) | the health of the node
          simulate --timeline @capacity.feature | reports does not run: node1 is in standby | does not run: node2
          simulate --timeline @guest.feature | it restarts, because db failed on vm | because that recovers
          """)
  void otherOutputHasTheSameCause(String command, String cause, String misleading) {
    StringWriter text = new StringWriter();
    run(command, text, text);

    assertThat(text.toString()).contains(cause).doesNotContain(misleading);
  }

  /** Of a split cluster, this is the sentence of the first partition. */
  private static String firstSentence(String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    run(command, out, err);
    return out.toString()
        .lines()
        .filter(line -> !line.matches("As .* sees? it:"))
        .findFirst()
        .orElseGet(err::toString);
  }

  private static void run(String command, StringWriter out, StringWriter err) {
    Drover.run(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        command.replace("@", INPUTS).split(" "));
  }
}
