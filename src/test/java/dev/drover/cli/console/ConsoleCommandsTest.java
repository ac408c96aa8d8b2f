package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.model.problem.RemedyKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The console adds {@code --site} to each command that it suggests, except {@code drover rules}.
 */
class ConsoleCommandsTest {
  /** Returns the commands of all remedies, without {@code drover} and without arguments. */
  static Stream<String> commands() {
    return Stream.of(RemedyKind.values())
        .flatMap(kind -> Stream.of(String.join(" ", kind.of("X", "X").words()).split(" && ")))
        .filter(command -> command.startsWith("drover ") && !command.startsWith("drover rules "))
        .map(command -> command.substring("drover ".length()).replaceFirst(" [^a-z].*", ""))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void remedyAcceptsASiteFile(String command) {
    StringWriter help = new StringWriter();
    PrintWriter out = new PrintWriter(help, true);
    Drover.run(out, out, (command + " --help").split(" "));
    assertThat(help.toString()).contains("--site");
  }
}
