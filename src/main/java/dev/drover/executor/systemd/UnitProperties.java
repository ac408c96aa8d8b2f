package dev.drover.executor.systemd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Holds the properties of one unit that {@code systemctl show} prints in a single line each. */
record UnitProperties(Map<String, String> values) {
  /** Reads the answer about several units. */
  static List<UnitProperties> readAll(String answer) {
    return Stream.of(answer.split("\n\n", -1))
        .filter(block -> !block.isBlank())
        .map(UnitProperties::read)
        .toList();
  }

  private static UnitProperties read(String block) {
    Map<String, String> values = new HashMap<>();
    block
        .lines()
        .map(line -> line.split("=", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> values.put(words[0], words[1]));
    return new UnitProperties(values);
  }

  /** Returns a value; empty if systemd does not know the property. */
  String value(String name) {
    return values.getOrDefault(name, "");
  }

  /** Returns the elements of lists, such as names of units. */
  List<String> words(String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.of(value(name).split(" ", -1)))
        .filter(word -> !word.isEmpty())
        .map(UnitProperties::unquote)
        .toList();
  }

  /** systemd quotes a name that contains a backslash. */
  private static String unquote(String word) {
    return word.length() > 1 && word.startsWith("\"") && word.endsWith("\"")
        ? word.substring(1, word.length() - 1).replace("\\\\", "\\")
        : word;
  }
}
