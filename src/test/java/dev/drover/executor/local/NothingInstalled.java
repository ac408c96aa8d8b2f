package dev.drover.executor.local;

import dev.drover.executor.process.ProgramRunner;
import java.util.List;
import java.util.function.Consumer;

/** Really runs each command, but gives the programs that examine disks a name that none has. */
record NothingInstalled(ProgramRunner runner) implements ProgramRunner {
  @Override
  public RunningProgram start(Program program, Consumer<ProgramResult> whenEnded) {
    List<String> command =
        program.command().stream()
            .map(word -> word.replaceFirst("^(drbdadm|findmnt)$", "missing-$1"))
            .toList();
    return runner.start(Program.of(command, program.timeout()), whenEnded);
  }
}
