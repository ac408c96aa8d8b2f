package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the rules that read an option, a node attribute or a key of a constraint. */
public final class OptionReaders {
  /** A setting that rules read through a field or method of a fact, and not by its name. */
  private record FactField(String qualifiedName, Pattern use) {
    static FactField ofAnyFact(String qualifiedName, String member) {
      return new FactField(qualifiedName, Pattern.compile("\\b" + member + "\\b"));
    }

    static FactField of(String qualifiedName, String fact, String field) {
      String earlierConditions = "(?:[^()]|\\([^()]*\\)){0,500}?";
      return new FactField(
          qualifiedName,
          Pattern.compile("\\b" + fact + "\\(" + earlierConditions + "\\(*\\b" + field + "\\b"));
    }

    boolean hasName(String name) {
      return qualifiedName.equals(name) || qualifiedName.endsWith("." + name);
    }
  }

  private static final List<FactField> FACT_FIELDS =
      List.of(
          FactField.ofAnyFact("operation.on-fail", "onFail"),
          FactField.ofAnyFact("operation.interval", "recurs"),
          FactField.ofAnyFact("connection.reconnect_interval", "reconnectMs"),
          FactField.of("location.discovery", "LocationPreference", "discovery"),
          FactField.of("location.role", "LocationPreference", "role"),
          FactField.of("location.score", "LocationPreference", "score"),
          FactField.of("colocation.score", "Colocation", "score"),
          FactField.of("colocation.influence", "ColocationPair", "influence"),
          FactField.of("order.kind", "OrderPair", "kind"),
          FactField.of("order.symmetrical", "OrderPair", "symmetry"),
          FactField.of("ticket.ticket", "TicketNeed", "ticket"),
          FactField.of("ticket.resource", "TicketNeed", "resource"),
          FactField.of("ticket.role", "TicketNeed", "role"),
          FactField.of("ticket.loss-policy", "TicketNeed", "lossPolicy"));

  private OptionReaders() {}

  /**
   * Returns the rules that quote the name of a setting, or use the field that has its value.
   *
   * @param name such as {@code priority}, {@code location.score}, or the prefix {@code #health*}
   */
  public static List<RuleDescription> find(List<RuleDescription> rules, String name) {
    String quoted = '"' + (name.endsWith("*") ? name.substring(0, name.length() - 1) : name + '"');
    List<FactField> fields = FACT_FIELDS.stream().filter(field -> field.hasName(name)).toList();
    return rules.stream()
        .filter(rule -> contains(rule, quoted) || fields.stream().anyMatch(f -> uses(rule, f)))
        .toList();
  }

  private static boolean contains(RuleDescription rule, String text) {
    return rule.text().contains(text) && RuleSourceText.blankComments(rule.text()).contains(text);
  }

  private static boolean uses(RuleDescription rule, FactField field) {
    return field.use().matcher(new RuleSourceText(rule.text()).code()).find();
  }
}
