package dev.drover.format.corosync;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A section of corosync.conf(5), or the whole file.
 *
 * @param line the line in which it begins
 * @param values the values by key; the last one of a key counts
 */
record CorosyncSection(
    String name, int line, Map<String, String> values, List<CorosyncSection> children) {
  private static final int MAX_DEPTH = 10;
  private static final Pattern START = Pattern.compile("([\\w.-]++)\\s*+\\{\\s*+(#.*)?");
  private static final Pattern END = Pattern.compile("}\\s*+(#.*)?");
  private static final Pattern VALUE = Pattern.compile("([\\w.-]++)\\s*+:\\s*+(.*)");

  private CorosyncSection(String name, int line) {
    this(name, line, new LinkedHashMap<>(), new ArrayList<>());
  }

  /** Parses a file. */
  static CorosyncSection parse(String text, String file) throws InputException {
    Deque<CorosyncSection> open = new ArrayDeque<>(List.of(new CorosyncSection("", 1)));
    int number = 0;
    for (String line : text.lines().map(String::strip).toList()) {
      number++;
      Matcher start = START.matcher(line);
      Matcher value = VALUE.matcher(line);
      if (start.matches() && open.size() < MAX_DEPTH) {
        CorosyncSection section = new CorosyncSection(start.group(1), number);
        open.getLast().children.add(section);
        open.addLast(section);
      } else if (value.matches()) {
        open.getLast().values.put(value.group(1), value.group(2));
      } else if (END.matcher(line).matches() && open.size() > 1) {
        open.removeLast();
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new InputException(
            new InputProblem(
                file,
                number,
                1,
                line,
                "`NAME {`, `KEY: VALUE` or the `}` of a section, as in corosync.conf",
                null));
      }
    }
    if (open.size() > 1) {
      throw open.getLast()
          .problem(file, "no end of the section `%s`".formatted(open.getLast().name), "`}`");
    }
    return open.getLast();
  }

  /** Returns the sections of a name. */
  List<CorosyncSection> all(String childName) {
    return children.stream().filter(child -> child.name.equals(childName)).toList();
  }

  /** Returns the sections of a name as one, which is empty if there is none. */
  CorosyncSection child(String childName) {
    CorosyncSection merged = new CorosyncSection(childName, line);
    for (CorosyncSection each : all(childName)) {
      merged.values.putAll(each.values);
      merged.children.addAll(each.children);
    }
    return merged;
  }

  /** Returns a value; empty if it is not set. */
  String get(String key) {
    return values.getOrDefault(key, "");
  }

  InputException problem(String file, String found, String expected) {
    return new InputException(new InputProblem(file, line, 1, found, expected, null));
  }
}
