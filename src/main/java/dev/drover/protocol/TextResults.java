package dev.drover.protocol;

import dev.drover.model.status.Autostarts;
import dev.drover.model.status.UnitStarter;
import dev.drover.model.status.UnitStarter.Relation;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exchanges results with release 0.7.0, which has them only as text. Its members also drop the
 * typed results of a response that they forward.
 */
@NeededWithout(Capability.TYPED_RESULTS)
final class TextResults {
  /** The index, the time, the mark with the author, and the text. */
  private static final Pattern EVENT = Pattern.compile("(\\d{1,18}) (\\S+) ([-!])(\\S*) (.*)");

  /** A line of {@code attrd_updater --query --all}. */
  private static final Pattern NODE_VALUE = Pattern.compile(" host=\"([^\"]*)\" value=\"(.*)\"");

  private TextResults() {}

  static List<ReportedEvent> readEvents(String text) {
    return text.lines()
        .map(EVENT::matcher)
        .filter(Matcher::matches)
        .map(TextResults::toEvent)
        .toList();
  }

  private static ReportedEvent toEvent(Matcher line) {
    return new ReportedEvent(
        Long.parseLong(line.group(1)),
        Instant.parse(line.group(2)).toEpochMilli(),
        line.group(3).equals("!"),
        line.group(5),
        line.group(4));
  }

  static Map<String, String> readValuesByNode(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    NODE_VALUE.matcher(text).results().forEach(line -> values.put(line.group(1), line.group(2)));
    return values;
  }

  static Autostarts readAutostarts(String text) {
    return new Autostarts(
        text.lines().filter(line -> readStarter(line).isEmpty()).toList(),
        text.lines().flatMap(line -> readStarter(line).stream()).toList());
  }

  private static Optional<UnitStarter> readStarter(String line) {
    String[] words = line.split(" ", -1);
    return Stream.of(Relation.values())
        .filter(relation -> words.length == 3 && relation.property().equals(words[1]))
        .map(relation -> new UnitStarter(words[0], relation, words[2]))
        .findFirst();
  }

  static String write(Autostarts autostarts) {
    return Stream.concat(
            autostarts.atBoot().stream(), autostarts.starters().stream().map(TextResults::write))
        .collect(Collectors.joining("\n"));
  }

  private static String write(UnitStarter starter) {
    return String.join(" ", starter.unit(), starter.relation().property(), starter.starter());
  }
}
