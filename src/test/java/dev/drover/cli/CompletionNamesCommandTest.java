package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CompletionNamesCommandTest {
  private static final CommandLine DROVER = new CommandLine(new Drover());

  @ParameterizedTest
  @CsvSource({
    "node standby, NODE",
    "node maintenance --off, NODE",
    "node standby --site site.yaml, NODE",
    "node standby --site, FILE",
    "node standby n1, NODE",
    "attribute show n1,",
    "resource move, RESOURCE",
    "resource move web, NODE",
    "resource cleanup --node, NODE",
    "resource cleanup --node n1, RESOURCE",
    "config apply, FILE",
    "status,",
    "no-command,",
  })
  void findsWhatComesNext(String words, String label) {
    assertEquals(
        label,
        CompletionNamesCommand.nextLabel(DROVER.getCommandSpec(), List.of(words.split(" "))));
  }
}
