package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.editor.RuleLanguageServer;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code drover rules lsp}, the language server for rule files. */
@Command(
    name = "lsp",
    description = {
      "Run a language server for rule files on standard input and output. Your editor starts it.",
      "It reports the problems of `rules check` while you type, completes and describes facts, and finds the rules that conclude them."
    },
    footer = "  drover rules lsp")
final class RulesLspCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // some editors pass it to every server
  @Option(names = "--stdio", hidden = true)
  private boolean usesStandardStreams;

  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Override
  public Integer call() {
    if (rules.selectedFolder() != null) {
      throw new UsageException(
          "`--rules` cannot be used with `lsp`\nhint: omit it; the path of each file tells its policy");
    }
    // LSP4J logs invalid messages, by default with a stack trace.
    System.setProperty("java.util.logging.SimpleFormatter.format", "warning: %5$s%n");
    PrintStream messages = System.out;
    // Drools can print there, which would corrupt the protocol.
    System.setOut(System.err);
    try {
      boolean wasShutDown = RuleLanguageServer.serve(System.in, messages);
      return (wasShutDown ? ExitCode.OK : ExitCode.EXPECTATION_FAILED).number();
    } finally {
      System.setOut(messages);
    }
  }
}
