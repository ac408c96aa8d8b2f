package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.FactExample;
import dev.drover.rules.source.FactSearch;
import dev.drover.rules.source.FactUse;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code drover rules facts}: lists the facts that rules are written with, or explains one. */
@Command(
    name = "facts",
    description = {
      "List the facts that rules can use, by the stage from which they are known.",
      "With a name, show the meaning of that fact, its fields and methods, and the rules that conclude or read it.",
      "With any other word, list the facts that have it in their name or description, those that most policies need first."
    },
    footer = {"  drover rules facts Active", "  drover rules facts promoted"})
public final class RulesFactsCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description = "The name of a fact, or words to search for.")
  private List<String> words = List.of();

  @Option(names = "--markdown", description = "Print all facts as a Markdown page.")
  private boolean markdown;

  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    RuleCatalogue catalogue = RuleCatalogue.of(RuleDirectory.read(rules.folder()));
    FactCatalogue facts = FactCatalogue.load();
    PrintWriter out = spec.commandLine().getOut();
    if (markdown) {
      out.print(FactsPage.of(facts));
    } else if (words.isEmpty()) {
      list(facts, out);
    } else {
      String text = String.join(" ", words);
      facts
          .find(text)
          .ifPresentOrElse(
              fact -> explain(fact, facts.valuesOf(fact), FactUse.of(fact, catalogue), out),
              () -> search(facts, text, out));
    }
    return ExitCode.OK.number();
  }

  private static void search(FactCatalogue facts, String text, PrintWriter out) {
    FactSearch found = FactSearch.of(facts, text);
    if (found.isEmpty()) {
      List<String> names = facts.facts().stream().map(FactDescription::name).toList();
      throw UsageException.unknownWord(
          text, "the name of a fact, or a word of its description", names);
    }
    printGroup("Featured facts", found.featured(), out);
    printGroup("Other facts", found.others(), out);
  }

  private static void printGroup(String heading, List<FactDescription> facts, PrintWriter out) {
    if (!facts.isEmpty()) {
      out.println(heading);
      facts.forEach(fact -> out.printf("  %-28s %s%n", fact.name(), fact.meaning()));
    }
  }

  private static void list(FactCatalogue facts, PrintWriter out) {
    Map<String, List<FactDescription>> byStage =
        facts.facts().stream()
            .collect(
                Collectors.groupingBy(
                    fact -> fact.contract().knownFrom(), TreeMap::new, Collectors.toList()));
    byStage.forEach((stage, known) -> printGroup(stage, known, out));
  }

  private static void explain(
      FactDescription fact, List<ValueList> valueLists, FactUse use, PrintWriter out) {
    out.println(fact.name() + ": " + fact.meaning());
    out.println("known from stage " + fact.contract().knownFrom());
    out.println("kind: " + FactsPage.kindOf(fact));
    out.println("fields:");
    fact.fields()
        .forEach(
            field -> out.printf("  %-20s %-12s %s%n", field.name(), field.type(), field.meaning()));
    if (!fact.methods().isEmpty()) {
      out.println("methods:");
    }
    for (FactDescription.Method method : fact.methods()) {
      String call = method.name() + "(" + method.parameters() + ")";
      out.println(
          "  %-20s %-12s %s".formatted(call, method.type(), method.meaning()).stripTrailing());
    }
    if (!fact.factories().isEmpty()) {
      out.println("factories:");
    }
    for (FactDescription.Factory factory : fact.factories()) {
      out.println(
          "  %s.%s(%s)  %s"
              .formatted(fact.name(), factory.name(), factory.parameters(), factory.meaning())
              .stripTrailing());
    }
    for (ValueList list : valueLists) {
      out.println("values of " + list.type() + ":");
      list.values().forEach(value -> out.printf("  %-33s %s%n", value.name(), value.meaning()));
    }
    if (fact.contract().kind() == FactContract.Kind.INPUT && use.concludedBy().isEmpty()) {
      out.println("concluded by Drover itself, not by a rule");
    } else {
      print("concluded by", use.concludedBy(), " no rule", out);
    }
    print(
        "read by",
        use.readBy(),
        fact.contract().kind() == FactContract.Kind.CONCLUSION
            ? " Drover itself, not by a rule"
            : " no rule",
        out);
    for (FactExample example : FactExample.loadAll()) {
      if (example.fact().equals(fact.name())) {
        out.println("example for " + example.stage() + ":");
        out.print(example.rule().indent(2));
      }
    }
  }

  private static void print(
      String use, List<RuleDescription> rules, String ifNone, PrintWriter out) {
    out.println(use + (rules.isEmpty() ? ifNone : ":"));
    rules.forEach(rule -> out.printf("  %s:%d  %s%n", rule.file(), rule.line(), rule.name()));
  }
}
