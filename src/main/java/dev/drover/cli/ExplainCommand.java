package dev.drover.cli;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.DiagnosticCatalogue;
import dev.drover.format.yaml.DiagnosticCatalogue.Entry;
import dev.drover.loading.DefaultScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover explain}, which describes an id that another command has printed. */
@Command(
    name = "explain",
    description = {
      "Explain a finding, a problem or a warning about a test, by its id.",
      "`cluster verify` and `test` print ids in brackets, and the JSON of `status` has one for each problem. To ask about a resource or node, use `why`."
    },
    footer = "  drover explain no-monitor")
final class ExplainCommand implements Callable<Integer> {
  @Parameters(paramLabel = "ID", description = "The id, without brackets.")
  private String id = "";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    List<String> knownIds = new ArrayList<>();
    // Some ids name both a finding and a problem.
    List<String> explanations = new ArrayList<>();
    for (DiagnosticCatalogue catalogue : DiagnosticCatalogue.values()) {
      for (Entry entry : catalogue.read()) {
        knownIds.add(entry.id());
        if (entry.id().equals(id)) {
          explanations.add(describe(catalogue, entry));
        }
      }
    }
    if (explanations.isEmpty()) {
      String hint =
          Objects.requireNonNullElse(
              SpellingSuggestion.hint(id, knownIds),
              "to ask about a resource or node, use `drover why`");
      throw new UsageException(
          "found `%s`, expected the id of a built-in finding, problem or warning\nhint: %s"
              .formatted(id, hint));
    }
    spec.commandLine().getOut().println(String.join("\n\n", explanations));
    return ExitCode.OK.number();
  }

  private static String describe(DiagnosticCatalogue catalogue, Entry entry) {
    List<String> paragraphs = new ArrayList<>();
    paragraphs.add("%s is %s.".formatted(entry.id(), catalogue.description()));
    paragraphs.add(entry.text());
    if (!entry.severities().isEmpty()) {
      paragraphs.add("Severity: " + String.join(" or ", entry.severities()));
    }
    String page = entry.page();
    if (page != null) {
      paragraphs.add("See " + DefaultScheduler.installationFolder().resolve(page).normalize());
    }
    return String.join("\n\n", paragraphs);
  }
}
