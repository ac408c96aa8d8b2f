package dev.drover.cli.status;

import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.StartTime;
import dev.drover.cli.status.EventSelection.ReceivedEvent;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover events}, which prints cluster events. */
@Command(
    name = "events",
    description = {
      "Print the events of a cluster, with their reasons.",
      "Each line begins with the log index and the time of the event. As JSON, each line is an object."
    },
    footer = "  drover events --since 2h web")
public final class EventsCommand implements Callable<Integer> {
  private static final long POLL_INTERVAL_MS = 500;

  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--follow", description = "Continue to print new events until interrupted.")
  private boolean follow;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Show only events since a time such as `2026-01-31T03:00` (UTC), or within a period such as `2h`.")
  private @Nullable String since;

  @Option(names = "--problems", description = "Show only problems.")
  private boolean onlyProblems;

  @Option(names = "--all", description = "Do not fold repetitions; implied by JSON and --follow.")
  private boolean showsAll;

  @Mixin private OutputOption output = new OutputOption();

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "Show only events that mention one of these nodes and resources.")
  private List<String> names = List.of();

  @Spec private CommandSpec spec;

  private final Map<String, List<String>> namesByKind = new TreeMap<>();
  private boolean hasPrinted;

  @Override
  public Integer call() throws IOException, InputException, InterruptedException {
    Instant start = since == null ? Instant.MIN : StartTime.parse(since, Instant.now());
    EventSelection selection = new EventSelection(start, names, onlyProblems);
    CommandSender sender = site.createSender();
    try (CommandSession session = sender.openSession()) {
      int exitCode = printEvents(sender, session, selection);
      if (exitCode == ExitCode.OK.number() && !hasPrinted && !names.isEmpty()) {
        Diagnostics.warning(
            spec.commandLine().getErr(),
            "no matching event mentions `" + String.join("` or `", names) + "`");
      }
      return exitCode;
    }
  }

  private int printEvents(CommandSender sender, CommandSession session, EventSelection selection)
      throws IOException, InputException, InterruptedException {
    long lastIndex = 0;
    while (true) {
      try {
        var response = session.send(new ShowEvents(lastIndex, true, true));
        // Only a missing leader is worth waiting for; a removed operator stays removed.
        boolean isRetried =
            follow && response.exitCode() == ClusterMessage.CommandResponse.UNAVAILABLE;
        if (!response.succeeded() && !isRetried) {
          return sender.print(response);
        }
        if (response.succeeded()) {
          List<ReceivedEvent> events = ReceivedEvent.allIn(response);
          List<ReceivedEvent> selected = events.stream().filter(selection::includes).toList();
          if (output.isJson() && !selected.isEmpty()) {
            readNames(session);
          }
          boolean isFolded = !showsAll && !follow && !output.isJson();
          (isFolded ? EventSelection.fold(selected) : selected).forEach(this::print);
          lastIndex = events.isEmpty() ? lastIndex : events.get(events.size() - 1).index();
        }
      } catch (IOException unreachable) {
        if (!follow) {
          throw unreachable;
        }
      }
      if (!follow) {
        return ExitCode.OK.number();
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  private void print(ReceivedEvent event) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(output.isJson() ? event.toJson(namesByKind) : PrintableText.of(event.toText()));
    out.flush();
    hasPrinted = true;
  }

  private void readNames(CommandSession session) throws IOException, InputException {
    Configuration configuration = ShownConfiguration.read(session).configuration();
    namesByKind.put("nodes", configuration.nodes().stream().map(node -> node.name()).toList());
    namesByKind.put("resources", configuration.allResources().map(each -> each.id()).toList());
  }
}
