package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** The exit code and the whole output of a command. */
public record CommandResult(int exitCode, String output) {
  /** Runs the words of a line, followed by arguments that may contain spaces. */
  public static CommandResult run(String line, Object... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    String[] words =
        Stream.concat(
                Stream.of(line.strip().split(" +")), Stream.of(arguments).map(Object::toString))
            .toArray(String[]::new);
    return new CommandResult(Drover.run(writer, writer, words), output.toString());
  }

  /** Returns the output of a command that must have this exit code. */
  public String expect(int code) {
    assertThat(exitCode).as(output).isEqualTo(code);
    return output;
  }
}
