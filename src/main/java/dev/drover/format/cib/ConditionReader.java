package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.configuration.DateMistake;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.ConditionExpression;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads {@code <rule>} elements of a CIB into conditions. */
final class ConditionReader {
  private static final List<String> COMPARISONS =
      List.of("lt", "gt", "lte", "gte", "eq", "ne", "defined", "not_defined");
  private static final List<String> TYPES = List.of("string", "integer", "number", "version");
  private static final List<String> SOURCES = List.of("literal", "param", "meta");
  private static final List<String> DATE_OPERATIONS = List.of("gt", "lt", "in_range", "date_spec");
  private static final List<String> CONDITIONS =
      List.of("rule", "expression", "date_expression", "rsc_expression", "op_expression");

  private final CibDocument document;

  ConditionReader(CibDocument document) {
    this.document = document;
  }

  /**
   * Reads the condition of a rule and follows references. A rule without expressions always holds.
   */
  ConditionExpression readCondition(XmlElement element) throws InputException {
    XmlElement rule = document.resolve(element).orElse(element);
    List<ConditionExpression> parts = new ArrayList<>();
    for (XmlElement child : rule.children()) {
      switch (child.name()) {
        case "rule" -> parts.add(readCondition(child));
        case "expression" -> parts.add(readAttributeTest(child));
        case "date_expression" -> parts.add(readDateTest(child));
        case "rsc_expression" ->
            parts.add(
                new ConditionExpression.ResourceTest(
                    child.get("class"), child.get("provider"), child.get("type")));
        case "op_expression" ->
            parts.add(
                new ConditionExpression.OperationTest(
                    document.requiredAttribute(child, "name"), child.get("interval")));
        default ->
            document.addUnknownWord(child, child.name(), "a condition of a rule", CONDITIONS);
      }
    }
    String combination = oneOf(rule, "boolean-op", "and", List.of("and", "or"));
    return combination.equals("or") && !parts.isEmpty()
        ? new ConditionExpression.Any(parts)
        : new ConditionExpression.All(parts);
  }

  private ConditionExpression readAttributeTest(XmlElement element) throws InputException {
    document.requiredAttribute(element, "operation");
    return new ConditionExpression.AttributeTest(
        document.requiredAttribute(element, "attribute"),
        oneOf(element, "operation", "eq", COMPARISONS),
        element.get("type") == null ? null : oneOf(element, "type", "string", TYPES),
        element.get("value"),
        oneOf(element, "value-source", "literal", SOURCES));
  }

  private ConditionExpression readDateTest(XmlElement element) throws InputException {
    ConditionExpression.DateTest test =
        new ConditionExpression.DateTest(
            oneOf(element, "operation", "in_range", DATE_OPERATIONS),
            element.get("start"),
            element.get("end"),
            dateParts(element, "duration"),
            dateParts(element, "date_spec"));
    for (DateMistake mistake : DateMistake.find(test)) {
      document.addWarning(element, mistake.found(), mistake.expected(), null);
    }
    return test;
  }

  private static Map<String, String> dateParts(XmlElement element, String childName) {
    Map<String, String> parts = new LinkedHashMap<>();
    element.child(childName).ifPresent(child -> parts.putAll(child.attributes()));
    parts.remove("id");
    return parts;
  }

  private String oneOf(
      XmlElement element, String attribute, String defaultValue, List<String> knownWords)
      throws InputException {
    String text = element.get(attribute);
    if (text == null) {
      return defaultValue;
    }
    String word = text.toLowerCase(Locale.ROOT);
    if (!knownWords.contains(word)) {
      document.addUnknownWord(
          element,
          text,
          "one of " + String.join(", ", knownWords) + " in `" + attribute + "`",
          knownWords);
    }
    return word;
  }
}
