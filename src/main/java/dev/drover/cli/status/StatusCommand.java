package dev.drover.cli.status;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ReadinessQuery;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.JsonValues;
import dev.drover.format.PrintableText;
import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.MonitoringStatusXml;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code drover status}, which prints the state of a running cluster. */
@Command(
    name = "status",
    description = {
      "Show the problems, nodes and resources of a cluster.",
      "Problems come first, with the commands that fix them."
    },
    footer = {"  drover status", "  drover status --full", "  drover status --output-as=xml"})
public final class StatusCommand implements Callable<Integer> {
  private enum Format {
    TEXT,
    JSON,
    XML
  }

  private static final int MAX_SECONDS = 86_400;

  /** Moves to the upper left corner of a terminal, and deletes everything below. */
  private static final String CLEAR_SCREEN = "\033[H\033[J";

  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--full", description = "Show all stored details.")
  private boolean full;

  @Option(
      names = "--check",
      description = "Print only problems. The exit code is 1 if there are any, and 0 otherwise.")
  private boolean check;

  @Option(
      names = "--ready",
      description =
          "With `--check`, also exit with 1 unless every service is known to be able to fail over.")
  private boolean needsReadiness;

  @Option(
      names = "--watch",
      paramLabel = "TIME",
      converter = Seconds.class,
      arity = "0..1",
      fallbackValue = "2",
      description =
          "Repeat the output until interrupted, every ${FALLBACK-VALUE} seconds unless another time is given.")
  private @Nullable Integer watchSeconds;

  @Option(
      names = "--output-as",
      paramLabel = "FORM",
      defaultValue = "text",
      description =
          "The output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}). The XML is that of crm_mon.")
  private Format format = Format.TEXT;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException, InterruptedException {
    if (format == Format.XML && check) {
      throw new UsageException(
          "found `--check` with XML, which has no problems in it\nhint: use `--check` with text or JSON");
    }
    if (needsReadiness && !check) {
      throw new UsageException(
          "found `--ready` without `--check`\nhint: use `drover status --check --ready`");
    }
    ShowStatus request =
        format == Format.XML ? ShowStatus.XML : request(format == Format.JSON, full, check);
    Integer seconds = watchSeconds;
    CommandSender sender = site.createSender();
    if (seconds == null) {
      try {
        boolean isReady = !needsReadiness || ReadinessQuery.ask(sender).succeeded();
        int exitCode = print(sender, request, sender.send(request));
        return exitCode == CommandResponse.OK && !isReady ? CommandResponse.REJECTED : exitCode;
      } catch (IOException unreachable) {
        printErrorAsXml(sender, String.valueOf(unreachable.getMessage()));
        throw unreachable;
      }
    }
    if (seconds < 1 || seconds > MAX_SECONDS) {
      throw new UsageException(
          "found `%d` after `--watch`, expected 1 to %d seconds".formatted(seconds, MAX_SECONDS));
    }
    try (CommandSession session = sender.openSession()) {
      return watch(sender, session, request, Duration.ofSeconds(seconds));
    }
  }

  /**
   * Prints a part of the status.
   *
   * @param none the text if that part is empty
   * @return the exit code
   */
  public static int printPart(SiteOption site, Part part, String none)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    CommandResponse response = sender.send(new ShowStatus(false, true, false, part));
    return sender.print(response.text().isEmpty() ? response.withText(none) : response);
  }

  /** Prints the members of the status at some JSON pointers, and returns the exit code. */
  public static int printJson(SiteOption site, String... pointers)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    String status =
        FailedCommandException.requireSuccess(sender.send(ShowStatus.full(true))).text();
    return sender.print(PrintableText.of(JsonValues.select(status, List.of(pointers))));
  }

  /** Returns the request for text or JSON. */
  static ShowStatus request(boolean isJson, boolean isFull, boolean isCheck) {
    return new ShowStatus(isJson, isFull, isCheck, null, false, isCheck);
  }

  private int print(CommandSender sender, ShowStatus request, CommandResponse response) {
    StatusPrinter printer = new StatusPrinter(request, sender.printer());
    if (printer.isError(response)) {
      printErrorAsXml(sender, response.text());
    }
    return printer.print(response);
  }

  /** Prints a document even if there is no status, as {@code crm_mon} does. */
  private void printErrorAsXml(CommandSender sender, String cause) {
    if (format == Format.XML) {
      sender.print(MonitoringStatusXml.ofError(cause));
    }
  }

  /** Prints the status again and again, on a terminal always in the same place. */
  private int watch(
      CommandSender sender, CommandSession session, ShowStatus request, Duration interval)
      throws InterruptedException {
    boolean isTerminal = System.console() != null;
    PrintWriter out = spec.commandLine().getOut();
    for (boolean isFirst = true; ; isFirst = false) {
      CommandResponse response;
      try {
        response = session.send(request);
      } catch (IOException unreachable) {
        response = CommandResponse.unavailable(String.valueOf(unreachable.getMessage()));
      }
      if (isTerminal) {
        out.print(CLEAR_SCREEN);
      } else if (!isFirst) {
        out.println();
      }
      print(sender, request, response);
      Thread.sleep(interval.toMillis());
    }
  }
}
