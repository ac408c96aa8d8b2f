package dev.drover.rules.source;

import dev.drover.rules.source.FactCatalogue.FactDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that have some words in their name or description. In each list, a match in the name
 * comes first, and one in a field or method last.
 *
 * @param featured the facts that most policies need, which have an example
 */
public record FactSearch(List<FactDescription> featured, List<FactDescription> others) {
  /** Where a fact has all the words. */
  private enum Match {
    NAME,
    MEANING,
    MEMBER,
    NONE
  }

  /** Searches for all words of a text, in any order and case. */
  public static FactSearch of(FactCatalogue catalogue, String text) {
    List<String> words = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
    Set<String> featured =
        FactExample.loadAll().stream().map(FactExample::fact).collect(Collectors.toSet());
    List<FactDescription> found =
        catalogue.facts().stream()
            .filter(fact -> match(fact, catalogue, words) != Match.NONE)
            .sorted(Comparator.comparing(fact -> match(fact, catalogue, words)))
            .toList();
    return new FactSearch(
        found.stream().filter(fact -> featured.contains(fact.name())).toList(),
        found.stream().filter(fact -> !featured.contains(fact.name())).toList());
  }

  public boolean isEmpty() {
    return featured.isEmpty() && others.isEmpty();
  }

  private static Match match(FactDescription fact, FactCatalogue catalogue, List<String> words) {
    String summary = fact.name() + " " + fact.meaning();
    if (containsAll(fact.name(), words)) {
      return Match.NAME;
    }
    if (containsAll(summary, words)) {
      return Match.MEANING;
    }
    String all = summary + " " + describeMembers(fact, catalogue);
    return containsAll(all, words) ? Match.MEMBER : Match.NONE;
  }

  /** Includes the values of fields, so that {@code promoted} finds the facts with a role. */
  private static String describeMembers(FactDescription fact, FactCatalogue catalogue) {
    return Stream.of(
            fact.fields().stream().map(field -> field.name() + " " + field.meaning()),
            fact.methods().stream().map(method -> method.name() + " " + method.meaning()),
            fact.factories().stream().map(factory -> factory.name() + " " + factory.meaning()),
            catalogue.valuesOf(fact).stream()
                .flatMap(list -> list.values().stream())
                .map(FactCatalogue.ValueList.Value::name))
        .flatMap(texts -> texts)
        .collect(Collectors.joining(" "));
  }

  private static boolean containsAll(String text, List<String> words) {
    return words.stream().allMatch(text.toLowerCase(Locale.ROOT)::contains);
  }
}
