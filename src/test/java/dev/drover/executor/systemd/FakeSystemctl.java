package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Answers {@code systemctl show} like a machine on which only some units are enabled.
 *
 * @param enabledUnits a file with a line for each enabled unit; none are enabled if it is missing
 */
public record FakeSystemctl(Path enabledUnits) implements ProgramRunner {
  @Override
  public RunningProgram start(Program program, Consumer<ProgramResult> whenEnded) {
    List<String> command = program.command();
    List<String> enabled = readEnabledUnits();
    String output =
        command.subList(command.indexOf("--") + 1, command.size()).stream()
            .map(unit ->
                "Names=%s\nUnitFileState=%s\n"
                    .formatted(unit, enabled.contains(unit) ? "enabled" : "disabled"))
            .collect(Collectors.joining("\n"));
    whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
    return () -> {};
  }

  private List<String> readEnabledUnits() {
    try {
      return Files.exists(enabledUnits) ? Files.readAllLines(enabledUnits) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
