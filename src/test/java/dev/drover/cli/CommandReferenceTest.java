package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the manual's reference of commands is current. */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs/reference/commands.md");

  @Test
  void pageMatchesTheHelpTexts() throws IOException {
    String text = CommandReference.text();
    if (Boolean.getBoolean("drover.update")) {
      Files.writeString(PAGE, text);
    }
    assertThat(PAGE)
        .as("hint: run `mvn -q -Dfast test -Dtest=CommandReferenceTest -Ddrover.update=true`")
        .usingCharset("UTF-8")
        .hasContent(text);
    assertThat(CommandExamples.commands())
        .allMatch(command -> text.contains("# drover " + CommandExamples.name(command) + "\n"));
  }
}
