package dev.drover.format.yaml;

import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.All;
import dev.drover.model.config.ConditionExpression.Any;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.ConditionExpression.OperationTest;
import dev.drover.model.config.ConditionExpression.ResourceTest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes conditions as {@link ConditionReader} reads them. */
final class ConditionWriter {
  private static final ConditionExpression NEVER = new Any(List.of());

  /** Limits that no decision reaches, for ranges with only one end. */
  private static final String EARLIEST = "1970-01-01";

  private static final String LATEST = "9999-12-31";

  private ConditionWriter() {}

  static YamlNode write(ConditionExpression condition) {
    if (condition instanceof All all) {
      return combination("all", all.parts());
    }
    if (condition instanceof Any any) {
      return combination("any", any.parts());
    }
    if (condition instanceof AttributeTest test) {
      return attributeTest(test);
    }
    if (condition instanceof DateTest test) {
      return dateTest(test);
    }
    if (condition instanceof ResourceTest test) {
      return new MapBuilder().put("agent", agentPattern(test)).build();
    }
    OperationTest test = (OperationTest) condition;
    return new MapBuilder().put("operation", test.name()).put("interval", test.interval()).build();
  }

  private static YamlNode combination(String key, List<ConditionExpression> parts) {
    return parts.size() == 1
        ? write(parts.get(0))
        : new MapBuilder()
            .put(key, YamlNodes.list(parts.stream().map(ConditionWriter::write).toList()))
            .build();
  }

  private static YamlNode attributeTest(AttributeTest test) {
    boolean testsExistence = test.operation().endsWith("defined");
    if (testsExistence != (test.value() == null)) {
      return write(NEVER);
    }
    MapBuilder map = new MapBuilder().put("attribute", test.attribute());
    if (testsExistence) {
      return map.put("defined", Boolean.toString(test.operation().equals("defined"))).build();
    }
    return map.put(ConditionReader.comparisonWord(test.operation()), test.value())
        .put("type", test.type())
        .put("value-from", test.source().equals("literal") ? null : test.source())
        .build();
  }

  private static YamlNode dateTest(DateTest test) {
    MapBuilder date = new MapBuilder();
    switch (test.operation()) {
      case "gt" -> date.put("after", test.start());
      case "lt" -> date.put("before", test.end());
      case "in_range" -> putRange(date, test);
      default ->
          date.put("during", knownParts(test.spec(), ConditionReader.DATE_SPECIFICATION_KEYS));
    }
    return date.isEmpty() ? write(NEVER) : new MapBuilder().put("date", date.build()).build();
  }

  private static void putRange(MapBuilder date, DateTest test) {
    if (test.start() == null && test.end() == null) {
      return;
    }
    date.put("after", test.start() == null ? EARLIEST : test.start());
    if (test.end() == null && !test.duration().isEmpty()) {
      date.put("lasting", knownParts(test.duration(), ConditionReader.DURATION_KEYS));
    } else {
      date.put("before", test.end() == null ? LATEST : test.end());
    }
  }

  private static YamlNode knownParts(Map<String, String> parts, List<String> keys) {
    MapBuilder map = new MapBuilder();
    keys.forEach(key -> map.put(key, parts.get(key)));
    return map.build();
  }

  private static String agentPattern(ResourceTest test) {
    String provider = test.provider() == null ? "" : test.provider() + ":";
    return wildcardIfNull(test.standard()) + ":" + provider + wildcardIfNull(test.type());
  }

  private static String wildcardIfNull(@Nullable String word) {
    return word == null ? "*" : word;
  }
}
