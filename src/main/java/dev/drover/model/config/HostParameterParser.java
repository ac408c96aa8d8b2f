package dev.drover.model.config;

import dev.drover.model.DurationParser;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Parses the parameters of fencing devices that name nodes: host lists, host maps and delays. */
public final class HostParameterParser {
  /** Separates the entries of a map. An escaped separator belongs to an entry. */
  private static final Pattern ENTRY_SEPARATOR = Pattern.compile("(?<!\\\\)[;\\s]+");

  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)", Pattern.DOTALL);
  private static final Pattern NAME_SEPARATOR = Pattern.compile("[,;\\s]+");

  private HostParameterParser() {}

  /**
   * Parses a list of nodes such as {@code node1,node2}. Spaces and semicolons separate names, too.
   */
  public static List<String> parseNames(String text) {
    return Arrays.stream(NAME_SEPARATOR.split(text))
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * Parses a map of nodes to values such as {@code node1:1;node2:2,3}. A backslash escapes a
   * special character of a value. Older configurations have {@code =} instead of the colon.
   *
   * @param invalidEntry receives each entry that has no node or no value
   */
  public static Map<String, String> parseMap(String text, Consumer<String> invalidEntry) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String entry : ENTRY_SEPARATOR.split(text.strip())) {
      String[] parts = entry.split("[:=]", 2);
      if (parts.length == 2 && !parts[0].isEmpty() && !parts[1].isEmpty()) {
        values.put(parts[0], ESCAPED.matcher(parts[1]).replaceAll("$1"));
      } else if (!entry.isEmpty()) {
        invalidEntry.accept(entry);
      }
    }
    return values;
  }

  /**
   * Parses a map of nodes to durations such as {@code node1:1s;node2:5s}.
   *
   * @param invalidEntry receives each entry that has no node or no duration
   * @return the durations by node name in lower case
   */
  public static Map<String, Duration> parseDurations(String text, Consumer<String> invalidEntry) {
    Map<String, Duration> durations = new LinkedHashMap<>();
    parseMap(text, invalidEntry)
        .forEach((node, value) -> {
          OptionalLong millis = DurationParser.parseMillis(value);
          if (millis.isPresent()) {
            durations.put(node.toLowerCase(Locale.ROOT), Duration.ofMillis(millis.getAsLong()));
          } else {
            invalidEntry.accept(node + ":" + value);
          }
        });
    return durations;
  }
}
