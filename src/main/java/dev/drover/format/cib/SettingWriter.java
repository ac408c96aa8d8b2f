package dev.drover.format.cib;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.All;
import dev.drover.model.config.ConditionExpression.Any;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.ConditionExpression.OperationTest;
import dev.drover.model.config.ConditionExpression.ResourceTest;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes setting sets and conditions as XML elements. */
final class SettingWriter {
  /** No date is earlier than this one. */
  private static final ConditionExpression NEVER =
      new DateTest("lt", null, "0001-01-01", Map.of(), Map.of());

  private SettingWriter() {}

  /**
   * Adds an element for each set, in reverse order. If scores are equal, the last set wins in
   * Pacemaker, but the first one wins in the model.
   */
  static void addSets(XmlElement parent, String name, List<SettingSet> sets) {
    List<XmlElement> elements = new ArrayList<>();
    for (SettingSet set : sets) {
      Score score = set.score().equals(Score.ZERO) ? null : set.score();
      XmlElement element =
          XmlElement.of(name).with("id", nullIfEmpty(set.id())).with("score", score);
      if (set.condition() != null) {
        XmlElement rule =
            XmlElement.of("rule")
                .with("id", validId(set.id(), "rule"))
                .with("score", Score.INFINITY);
        element.add(addCondition(rule, set.condition()));
      }
      addPairs(element, set.id(), set.values());
      elements.add(element);
    }
    Collections.reverse(elements);
    parent.children().addAll(elements);
  }

  static void addPairs(XmlElement parent, String prefix, Map<String, String> values) {
    values.forEach((name, value) ->
        parent
            .add("nvpair")
            .with("id", validId(prefix, name))
            .with("name", name)
            .with("value", value));
  }

  /** Adds a condition to a rule. */
  static XmlElement addCondition(XmlElement rule, ConditionExpression condition) {
    boolean isAny = condition instanceof Any;
    if (isAny) {
      rule.attributes().put("boolean-op", "or");
    }
    List<ConditionExpression> parts = partsOf(condition);
    if (isAny && parts.isEmpty()) {
      // An empty rule would always hold.
      parts = List.of(NEVER);
    }
    for (ConditionExpression part : parts) {
      rule.add(
          conditionElement(validId(rule.id(), Integer.toString(rule.children().size() + 1)), part));
    }
    return rule;
  }

  private static List<ConditionExpression> partsOf(ConditionExpression condition) {
    if (condition instanceof All all) {
      return all.parts();
    }
    return condition instanceof Any any ? any.parts() : List.of(condition);
  }

  private static XmlElement conditionElement(String id, ConditionExpression part) {
    if (part instanceof AttributeTest test) {
      return XmlElement.of("expression")
          .with("id", id)
          .with("attribute", test.attribute())
          .with("operation", test.operation())
          .with("type", test.type())
          .with("value", test.value())
          .with("value-source", test.source().equals("literal") ? null : test.source());
    }
    if (part instanceof DateTest test) {
      return dateElement(id, test);
    }
    if (part instanceof ResourceTest test) {
      return XmlElement.of("rsc_expression")
          .with("id", id)
          .with("class", test.standard())
          .with("provider", test.provider())
          .with("type", test.type());
    }
    if (part instanceof OperationTest test) {
      return XmlElement.of("op_expression")
          .with("id", id)
          .with("name", test.name())
          .with("interval", test.interval());
    }
    return addCondition(XmlElement.of("rule").with("id", id).with("score", "0"), part);
  }

  private static XmlElement dateElement(String id, DateTest test) {
    XmlElement element =
        XmlElement.of("date_expression")
            .with("id", id)
            .with("operation", test.operation())
            .with("start", test.start())
            .with("end", test.end());
    if (!test.duration().isEmpty()) {
      element.add("duration").with("id", id + "-duration").withAll(test.duration());
    }
    if (!test.spec().isEmpty()) {
      element.add("date_spec").with("id", id + "-spec").withAll(test.spec());
    }
    return element;
  }

  /** Omits an empty value. */
  static @Nullable String nullIfEmpty(String text) {
    return text.isEmpty() ? null : text;
  }

  /** Joins texts to an id that XML allows. */
  static String validId(String... parts) {
    String id = String.join("-", parts).replaceAll("[^A-Za-z0-9_.-]", "_");
    return id.isEmpty() || !Character.isLetter(id.charAt(0)) && id.charAt(0) != '_' ? "_" + id : id;
  }
}
