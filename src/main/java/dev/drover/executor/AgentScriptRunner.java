package dev.drover.executor;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs agents that are single executable files and receive the task as an argument. */
final class AgentScriptRunner {
  /** Excludes names that lead out of the directory. */
  private static final Pattern SAFE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@+-]*");

  private final ProgramRunner programRunner;

  AgentScriptRunner(ProgramRunner programRunner) {
    this.programRunner = programRunner;
  }

  /** Runs a script. Reports a failure if the file is missing or not executable. */
  ResourceAgent.RunningCall run(
      Path file,
      String argument,
      AgentCall call,
      Map<String, String> environment,
      Function<ProgramResult, AgentResult> convertResult,
      Consumer<AgentResult> whenEnded) {
    if (!Files.isRegularFile(file)) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notInstalled(
              "`%s` is not installed: `%s` does not exist".formatted(call.agent(), file)),
          whenEnded);
    }
    if (!Files.isExecutable(file)) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notPermitted("`%s` is not executable".formatted(file)), whenEnded);
    }
    Program program =
        new Program(List.of(file.toString(), argument), environment, "", call.timeout());
    return programRunner.start(
            program, programResult -> whenEnded.accept(convertResult.apply(programResult)))
        ::cancel;
  }

  /** Returns a path below a directory, or null if a part of it is not a valid agent name. */
  static @Nullable Path resolveSafely(Path folder, String... pathParts) {
    Path path = folder;
    for (String name : pathParts) {
      if (!SAFE_NAME.matcher(name).matches()) {
        return null;
      }
      path = path.resolve(name);
    }
    return path;
  }
}
