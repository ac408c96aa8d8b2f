package dev.drover.rules.source;

import dev.drover.format.PackagedText;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A rule that shows how a policy uses a fact.
 *
 * @param topic the heading under which the reference lists the fact
 * @param stage the directory for the rule
 * @param rule its text, which needs the {@link #IMPORTS}
 */
public record FactExample(String topic, String fact, String stage, String rule) {
  /** The lines with which a file for any of the examples begins. */
  public static final String IMPORTS =
      """
      import dev.drover.model.Role;
      import dev.drover.model.Score;
      import dev.drover.model.fact.*;
      import java.util.List;
      """;

  private static final String RESOURCE = "/dev/drover/rules/fact-examples.txt";
  private static final Pattern EXAMPLE =
      Pattern.compile("(?m)^# ([^|\\n]+) \\| (\\w+) \\| (\\S+)\\n((?s:.*?)^end\\n)");

  /** Returns an example for each of the facts for policy authors, in the order of the reference. */
  public static List<FactExample> loadAll() {

    return EXAMPLE
        .matcher(PackagedText.read(FactExample.class, RESOURCE))
        .results()
        .map(each -> new FactExample(each.group(1), each.group(2), each.group(3), each.group(4)))
        .toList();
  }
}
