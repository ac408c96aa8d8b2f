package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UnknownWordErrors;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactUse;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
      "With a name, show the meaning of that fact, its fields and methods, and the rules that conclude or read it."
    },
    footerHeading = "%nExample:%n",
    footer = "  drover rules facts Active")
public final class RulesFactsCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description = "The name of the fact. Former names are accepted.")
  private @Nullable String name;

  @Option(names = "--markdown", description = "Print all facts as a Markdown page.")
  private boolean markdown;

  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    RuleCatalogue catalogue = RuleCatalogue.read(rules.folder());
    FactCatalogue facts = FactCatalogue.load();
    PrintWriter out = spec.commandLine().getOut();
    if (markdown) {
      out.print(FactsPage.of(facts, catalogue));
    } else if (name == null) {
      list(facts, catalogue, out);
    } else {
      FactDescription fact = find(facts, name);
      explain(fact, facts.valuesOf(fact), FactUse.of(fact, catalogue), out);
    }
    return ExitCode.OK.number();
  }

  private FactDescription find(FactCatalogue facts, String wanted) {
    List<String> names =
        facts.facts().stream()
            .flatMap(fact -> Stream.of(fact.name(), fact.former()))
            .filter(each -> !each.isEmpty())
            .toList();
    return facts
        .find(wanted)
        .orElseThrow(() -> UnknownWordErrors.create(spec, wanted, "the name of a fact", names));
  }

  private static void list(FactCatalogue facts, RuleCatalogue catalogue, PrintWriter out) {
    Map<String, List<FactDescription>> byStage =
        facts.facts().stream()
            .collect(
                Collectors.groupingBy(
                    fact -> FactUse.of(fact, catalogue).stage(),
                    TreeMap::new,
                    Collectors.toList()));
    byStage.forEach(
        (stage, known) -> {
          out.println(stage.isEmpty() ? "not used by these rules" : stage);
          known.forEach(fact -> out.printf("  %-28s %s%n", fact.name(), fact.meaning()));
        });
  }

  private static void explain(
      FactDescription fact, List<ValueList> valueLists, FactUse use, PrintWriter out) {
    String former = fact.former().isEmpty() ? "" : " (formerly " + fact.former() + ")";
    out.println(fact.name() + former + ": " + fact.meaning());
    if (!use.stage().isEmpty()) {
      out.println("known from stage " + use.stage());
    }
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
    print("concluded by", use.concludedBy(), out);
    print("read by", use.readBy(), out);
  }

  private static void print(String use, List<RuleDescription> rules, PrintWriter out) {
    out.println(use + (rules.isEmpty() ? " Drover itself, not by a rule" : ":"));
    rules.forEach(rule -> out.printf("  %s:%d  %s%n", rule.file(), rule.line(), rule.name()));
  }

  /** Writes the manual's page about facts. */
  private static final class FactsPage {
    private static final String HEAD =
        """
        # Facts

        Rules are written with these facts: conditions match them, conclusions create new ones. `drover rules facts NAME`
        describes one fact, with the names of its rules. This page is the output of `drover rules facts --markdown`.

        **Known from** is the first stage whose rules can use the fact. Where no rule concludes it, Drover derives it from the
        configuration, from what nodes report, or from what earlier stages decided. A name in brackets is that of an earlier
        release; rules that use it still work.

        | Fact | Meaning | Fields and factories | Known from | Concluded in | Read in |
        |---|---|---|---|---|---|
        """;

    private static final String VALUES_HEAD =
        """


        ## Values

        A field of one of these types has one of its values, such as `OnFail.FENCE`.

        | Type | Value | Meaning |
        |---|---|---|
        """;

    private FactsPage() {}

    static String of(FactCatalogue facts, RuleCatalogue rules) {
      return HEAD
          + facts.facts().stream().map(fact -> row(fact, rules)).collect(Collectors.joining("\n"))
          + VALUES_HEAD
          + facts.valueLists().stream().map(FactsPage::rows).collect(Collectors.joining("\n"))
          + "\n";
    }

    private static String rows(ValueList list) {
      return list.values().stream()
          .map(
              value ->
                  "| `%s` | %s | %s |"
                      .formatted(
                          list.type(), named(value.name(), value.former()), cell(value.meaning())))
          .collect(Collectors.joining("\n"));
    }

    private static String row(FactDescription fact, RuleCatalogue rules) {
      FactUse use = FactUse.of(fact, rules);
      String fields =
          Stream.concat(
                  fact.fields().stream().map(FactsPage::field),
                  fact.factories().stream()
                      .map(each -> "`.%s(%s)`".formatted(each.name(), each.parameters())))
              .collect(Collectors.joining("<br>"));
      return "| "
          + String.join(
              " | ",
              named(fact.name(), fact.former()),
              cell(fact.meaning()),
              fields,
              use.stage(),
              files(FactUse.files(use.concludedBy())),
              files(FactUse.files(use.readBy())))
          + " |";
    }

    private static String field(FactDescription.Field field) {
      String meaning = field.meaning().isEmpty() ? "" : ": " + cell(field.meaning());
      return named(field.name(), field.former()) + " " + cell(field.type()) + meaning;
    }

    private static String named(String name, String former) {
      return "`" + name + "`" + (former.isEmpty() ? "" : " (`" + former + "`)");
    }

    private static String files(List<String> files) {
      return files.stream()
          .map(file -> "`" + file.replace(".drl", "") + "`")
          .collect(Collectors.joining(", "));
    }

    private static String cell(String text) {
      return text.replace("|", "\\|").replace("<", "&lt;");
    }
  }
}
