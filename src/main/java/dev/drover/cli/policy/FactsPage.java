package dev.drover.cli.policy;

import static java.util.stream.Collectors.joining;

import dev.drover.format.PackagedText;
import dev.drover.model.Grouping;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.FactExample;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the manual's page about facts. */
final class FactsPage {
  private static final String PAGE = PackagedText.read(FactsPage.class, "facts-page.txt");

  private static final String SECTION =
      """


      ### %s

      %s

      %s.

      %s

      In `%s`:

      ```
      %s```\
      """;

  private static final String LIST = "\n### %s\n\n%s";
  private static final int MIN_COMMON_USES = 3;

  /** The most frequent meaning of each field or method that several facts share. */
  private final Map<String, Member> common = new TreeMap<>();

  private FactsPage(FactCatalogue facts) {
    List<Member> all = facts.facts().stream().flatMap(FactsPage::members).toList();
    group(all.stream().filter(member -> !member.meaning().isEmpty()), member -> member)
        .filter(uses -> uses.size() >= MIN_COMMON_USES)
        .sorted(Comparator.comparingInt(List::size))
        .forEach(uses -> common.put(uses.get(0).declaration(), uses.get(0)));
  }

  static String of(FactCatalogue facts) {
    FactsPage page = new FactsPage(facts);
    List<FactExample> examples = FactExample.loadAll();
    Stream<FactDescription> others =
        facts.facts().stream()
            .filter(fact -> examples.stream().noneMatch(each -> each.fact().equals(fact.name())))
            .sorted(Comparator.comparing(FactsPage::stageAndKind));
    List<ValueList> used =
        facts.facts().stream()
            .filter(fact -> fact.contract().kind() != FactContract.Kind.INTERNAL)
            .flatMap(fact -> facts.valuesOf(fact).stream())
            .toList();
    return PAGE.formatted(
        lines(group(examples.stream(), FactExample::topic).map(FactsPage::topicRow)),
        FactExample.IMPORTS,
        lines(group(examples.stream(), FactExample::topic).map(each -> page.topic(facts, each))),
        bullets(page.common.values().stream().map(Member::describe)),
        lines(group(others, FactsPage::stageAndKind).map(page::otherFacts)),
        lines(facts.valueLists().stream().filter(used::contains).map(FactsPage::values)));
  }

  /** Names the kind of a fact, and for a conclusion its last stage. */
  static String kindOf(FactDescription fact) {
    String until = fact.contract().concludedUntil();
    return fact.contract().kind().name().toLowerCase(Locale.ROOT)
        + (until.isEmpty() ? "" : ", until " + until);
  }

  private static String lines(Stream<String> lines) {
    return lines.collect(joining("\n"));
  }

  private static String topicRow(List<FactExample> topic) {
    return topic.stream()
        .map(each -> "[`%s`](#%s)".formatted(each.fact(), each.fact().toLowerCase(Locale.ROOT)))
        .collect(joining(", ", "| " + topic.get(0).topic() + " | ", " |"));
  }

  private static String bullets(Stream<String> items) {
    return lines(items.map(item -> "- " + item));
  }

  private static <T> Stream<List<T>> group(Stream<T> items, Function<T, Object> key) {
    return items.collect(Grouping.by(key)).values().stream();
  }

  private String topic(FactCatalogue facts, List<FactExample> topic) {
    return topic.stream()
        .map(each -> section(facts.find(each.fact()).orElseThrow(), each))
        .collect(joining("", "\n## " + topic.get(0).topic(), ""));
  }

  private String section(FactDescription fact, FactExample example) {
    return SECTION.formatted(
        fact.name(),
        escape(fact.meaning()),
        stageAndKind(fact),
        bullets(members(fact).map(member -> describe(member, true))),
        example.stage(),
        example.rule());
  }

  private static String stageAndKind(FactDescription fact) {
    return "From " + fact.contract().knownFrom() + ": " + kindOf(fact);
  }

  private static String values(ValueList list) {
    var values = list.values().stream().map(v -> new Member("`" + v.name() + "`", v.meaning()));
    return LIST.formatted(list.type(), bullets(group(values, Member::meaning).map(Member::merge)));
  }

  private String otherFacts(List<FactDescription> facts) {
    boolean isInternal = facts.get(0).contract().kind() == FactContract.Kind.INTERNAL;
    String names = facts.stream().map(FactDescription::name).collect(joining("`, `", "`", "`"));
    String items = isInternal ? names : bullets(facts.stream().map(this::item));
    return LIST.formatted(stageAndKind(facts.get(0)), items);
  }

  private String item(FactDescription fact) {
    String head = "**`" + fact.name() + "`**: " + escape(fact.meaning());
    boolean isInput = fact.contract().kind() == FactContract.Kind.INPUT;
    return members(fact).map(m -> "<br>" + describe(m, isInput)).collect(joining("", head, ""));
  }

  private String describe(Member m, boolean withMeaning) {
    return withMeaning && !common.containsValue(m) ? m.describe() : escape(m.declaration());
  }

  /** Describes the fields, then the methods, then the factories. */
  private static Stream<Member> members(FactDescription fact) {
    Stream.Builder<Member> members = Stream.builder();
    for (FactDescription.Field field : fact.fields()) {
      String type = field.type().equals("String") ? "" : " " + field.type();
      members.add(new Member("`" + field.name() + "`" + type, field.meaning()));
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
    static String merge(List<Member> synonyms) {
      String names = synonyms.stream().map(Member::declaration).collect(joining(", "));
      return new Member(names, synonyms.get(0).meaning()).describe();
    }

    String describe() {
      return escape(meaning.isEmpty() ? declaration : declaration + ": " + meaning);
    }
  }

  private static String escape(String text) {
    return text.replace("<", "&lt;");
  }
}
