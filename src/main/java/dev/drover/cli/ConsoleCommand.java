package dev.drover.cli;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.console.Console;
import dev.drover.format.InputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code drover console}, which serves a web page about a running cluster. */
@Command(
    name = "console",
    description = {
      "Show a running cluster in a web browser.",
      "The page shows problems, nodes and resources with their reasons, past decisions, and what faults would do. It previews and runs everyday operations, as far as the operator's role allows.",
      "The console listens only on 127.0.0.1, and runs until it is interrupted. The printed address contains a random token. Whoever has it on this machine has the operator's rights."
    },
    footer = {"  drover console", "  drover console --port 7880"})
final class ConsoleCommand implements Callable<Integer> {
  private static final int MAX_PORT = 65_535;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port on 127.0.0.1 (default: any free one).")
  private int port;

  @Mixin private SiteOption site = new SiteOption();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException, InterruptedException {
    if (port < 0 || port > MAX_PORT) {
      throw new UsageException(
          "found `%d` after `--port`, expected 1 to %d".formatted(port, MAX_PORT));
    }
    PrintWriter out = spec.commandLine().getOut();
    boolean namesSite = spec.commandLine().getParseResult().hasMatchedOption("--site");
    try (Console console = start(site, namesSite, port, spec.commandLine().getErr())) {
      out.println("Open this address in a browser: " + console.address());
      out.println("Keep it to yourself, because it has your rights. Ctrl-C stops the console.");
      out.flush();
      new CountDownLatch(1).await();
    }
    return ExitCode.OK.number();
  }

  /**
   * Starts a console.
   *
   * @param namesSite whether commands need {@code --site} to find the cluster
   */
  static Console start(SiteOption site, boolean namesSite, int port, PrintWriter err)
      throws IOException, InputException {
    List<String> siteArguments =
        namesSite ? List.of("--site", site.file().toAbsolutePath().toString()) : List.of();
    return new Console(site, siteArguments, port, err, error -> ErrorReporter.report(error, err));
  }
}
