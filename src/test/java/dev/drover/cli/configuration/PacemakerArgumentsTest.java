package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.cli.Drover;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests what Drover says about commands of {@code pcs} that it lacks. */
class PacemakerArgumentsTest {
  @Test
  void suggestedCommandsExist() {
    CommandLine drover = new CommandLine(new Drover());
    for (String suggestion : PcsAlternatives.TABLE.values()) {
      Arrays.stream(suggestion.split("`"))
          .filter(part -> part.startsWith("drover "))
          .forEach(command -> {
            CommandLine current = drover;
            for (String word : command.split(" ")) {
              if (current.getSubcommands().containsKey(word)) {
                current = current.getSubcommands().get(word);
              }
            }
            assertFalse(
                current.getParent() == null || !current.getSubcommands().isEmpty(), command);
          });
    }
  }
}
