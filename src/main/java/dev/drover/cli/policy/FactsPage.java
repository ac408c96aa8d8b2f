package dev.drover.cli.policy;

import dev.drover.model.Grouping;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.FactExample;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the manual's page about facts. */
final class FactsPage {
  private static final String PAGE =
      """
      # Facts

      Rules are written with facts: conditions match them, conclusions create new ones. Most policies need only these; the
      [others](#other-facts) follow. `drover rules facts NAME` describes one fact, with the names of its rules. This page is the
      output of `drover rules facts --markdown`.

      | Topic | Facts |
      |---|---|
      %s

      Each fact is of one kind, and is known from one [stage](../decisions.md) on:

      | Kind | Meaning |
      |---|---|
      | input | Drover derives it from the configuration, from what nodes report, or from what earlier stages decided. |
      | conclusion | Rules conclude it, and Drover acts on it. After the stage that is named, it comes too late. |
      | internal | It passes between built-in rules. A policy can use it, but must know these rules. |

      A name in brackets is that of an earlier release; rules that use it still work. A score is `Score.of(100)`,
      `Score.INFINITY` or `Score.MINUS_INFINITY`. A file for the examples begins with:

      ```
      %s```
      %s
      ## Other facts

      `drover rules facts NAME` also explains the fields of internal facts.

      | Fact | Meaning | Fields, methods and factories | Kind | Known from |
      |---|---|---|---|---|
      %s

      ## Values

      A field of one of these types has one of its values, such as `OnFail.FENCE`.

      | Type | Value | Meaning |
      |---|---|---|
      %s
      """;

  private static final String SECTION =
      """

      ### %s

      %s

      Kind: %s. Known from `%s`.%s

      %s

      In `%s`:

      ```
      %s```
      """;

  private FactsPage() {}

  static String of(FactCatalogue facts) {
    List<FactExample> examples = FactExample.loadAll();
    Map<String, List<FactExample>> topics =
        examples.stream().collect(Grouping.by(FactExample::topic));
    StringBuilder sections = new StringBuilder();
    topics.forEach(
        (topic, listed) -> {
          sections.append("\n## ").append(topic).append('\n');
          listed.forEach(
              each -> sections.append(section(facts.find(each.fact()).orElseThrow(), each)));
        });
    return PAGE.formatted(
        lines(topics.values().stream().map(FactsPage::topicRow)),
        FactExample.IMPORTS,
        sections,
        lines(
            facts.facts().stream()
                .filter(
                    fact -> examples.stream().noneMatch(each -> each.fact().equals(fact.name())))
                .map(FactsPage::row)),
        lines(facts.valueLists().stream().flatMap(FactsPage::rows)));
  }

  /** Names the kind of a fact, and for a conclusion its last stage. */
  static String kindOf(FactDescription fact) {
    String until = fact.contract().concludedUntil();
    return fact.contract().kind().name().toLowerCase(Locale.ROOT)
        + (until.isEmpty() ? "" : ", until " + until);
  }

  private static String lines(Stream<String> lines) {
    return lines.collect(Collectors.joining("\n"));
  }

  private static String topicRow(List<FactExample> topic) {
    return topic.stream()
        .map(each -> "[`%s`](#%s)".formatted(each.fact(), each.fact().toLowerCase(Locale.ROOT)))
        .collect(Collectors.joining(", ", "| " + topic.get(0).topic() + " | ", " |"));
  }

  private static String section(FactDescription fact, FactExample example) {
    return SECTION.formatted(
        fact.name(),
        cell(fact.meaning()),
        kindOf(fact),
        fact.contract().knownFrom(),
        fact.former().isEmpty() ? "" : " Formerly `" + fact.former() + "`.",
        lines(members(fact).map(member -> "- " + member.describe())),
        example.stage(),
        example.rule());
  }

  private static Stream<String> rows(ValueList list) {
    return list.values().stream()
        .map(
            value ->
                "| `%s` | %s | %s |"
                    .formatted(
                        list.type(), named(value.name(), value.former()), cell(value.meaning())));
  }

  private static String row(FactDescription fact) {
    boolean isInternal = fact.contract().kind() == FactContract.Kind.INTERNAL;
    return Stream.of(
            named(fact.name(), fact.former()),
            cell(fact.meaning()),
            members(fact)
                .map(member -> isInternal ? cell(member.declaration()) : member.describe())
                .collect(Collectors.joining("<br>")),
            kindOf(fact),
            fact.contract().knownFrom())
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  /** Describes the fields, then the methods, then the factories. */
  private static Stream<Member> members(FactDescription fact) {
    Stream.Builder<Member> members = Stream.builder();
    for (FactDescription.Field field : fact.fields()) {
      members.add(
          new Member(named(field.name(), field.former()) + " " + field.type(), field.meaning()));
    }
    for (FactDescription.Method method : fact.methods()) {
      String call = "`%s(%s)` %s".formatted(method.name(), method.parameters(), method.type());
      members.add(new Member(call, method.meaning()));
    }
    for (FactDescription.Factory factory : fact.factories()) {
      String call = "`%s.%s(%s)`".formatted(fact.name(), factory.name(), factory.parameters());
      members.add(new Member(call, factory.meaning()));
    }
    return members.build();
  }

  private record Member(String declaration, String meaning) {
    String describe() {
      return cell(meaning.isEmpty() ? declaration : declaration + ": " + meaning);
    }
  }

  private static String named(String name, String former) {
    return "`" + name + "`" + (former.isEmpty() ? "" : " (`" + former + "`)");
  }

  private static String cell(String text) {
    return text.replace("|", "\\|").replace("<", "&lt;");
  }
}
