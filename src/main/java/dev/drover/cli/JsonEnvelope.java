package dev.drover.cli;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.OutputOption;
import dev.drover.format.report.JsonObjectWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Prints JSON for the commands that have none of their own, and for errors. */
final class JsonEnvelope {
  /** These run until a signal ends them, so they have no result. */
  static final Set<String> SERVERS = Set.of("daemon", "worker", "agent", "console", "demo");

  private static final String OPTION = "--output-as";
  private static final String MIXIN = "envelope";

  private final StringWriter text = new StringWriter();
  private boolean isWrapped;
  private boolean hasOwnOutput;

  /** Adds the option to each command for a cluster that lacks it. */
  static void addOption(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.optionsMap().containsKey("--site")
        && !spec.optionsMap().containsKey(OPTION)
        && !SERVERS.contains(spec.qualifiedName().replace("drover ", ""))) {
      command.addMixin(MIXIN, new OutputOption());
    }
    command.getSubcommands().values().forEach(JsonEnvelope::addOption);
  }

  /** Whether arguments ask for JSON, even if they are invalid. */
  static boolean isRequested(String[] args) {
    return IntStream.range(0, args.length)
        .mapToObj(i -> i > 0 && args[i - 1].equals(OPTION) ? OPTION + "=" + args[i] : args[i])
        .anyMatch((OPTION + "=json")::equalsIgnoreCase);
  }

  /** Runs a command, and returns its exit code. */
  int execute(CommandLine command, String[] args) {
    PrintWriter out = command.getOut();
    var err = new Diagnostics.ErrorRecorder(command.getErr());
    command.setErr(err).setOut(new PrintWriter(new Output(out), true));
    CommandLine.IExecutionStrategy strategy = command.getExecutionStrategy();
    command.setExecutionStrategy(parsed -> {
      List<CommandLine> path = parsed.asCommandLineList();
      isWrapped = path.get(path.size() - 1).getMixins().containsKey(MIXIN);
      return strategy.execute(parsed);
    });
    int exitCode = command.execute(args);
    if (isWrapped || (exitCode != 0 && !hasOwnOutput)) {
      out.print(
          JsonObjectWriter.toJsonLine(json -> {
            json.writeNumber("format", 1);
            json.writeNumber("exitCode", exitCode);
            json.writeTextList("output", text.toString().lines().toList());
            json.writeTextList("errors", err.errors());
          }));
    }
    return exitCode;
  }

  /** Collects text for the envelope, or passes a command's own JSON on. */
  private final class Output extends Writer {
    private final PrintWriter out;

    Output(PrintWriter out) {
      this.out = out;
    }

    @Override
    public void write(char[] characters, int start, int length) throws IOException {
      hasOwnOutput |= length > 0;
      (isWrapped ? text : out).write(characters, start, length);
    }

    @Override
    public void flush() {
      out.flush();
    }

    @Override
    public void close() {}
  }
}
