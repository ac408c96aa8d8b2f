package dev.drover.format.cib;

import dev.drover.model.Role;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.task.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A version of Pacemaker's schema for CIBs, which determines the words that a CIB may contain. */
record CibSchema(int major, int minor) {
  /** The schema that is assumed if a CIB names none. Pacemaker 2.1.5 and later releases know it. */
  static final CibSchema DEFAULT = new CibSchema(3, 9);

  private static final Pattern NAME = Pattern.compile("pacemaker-(\\d{1,4})\\.(\\d{1,4})");
  private static final CibSchema CURRENT_ROLES = new CibSchema(3, 7);
  private static final Set<String> ROLE_NAMES =
      Set.of("role", "rsc-role", "with-rsc-role", "target-role");

  /**
   * An attribute that earlier schemas do not allow.
   *
   * @param value null for every value
   */
  private record Addition(
      String element, String attribute, @Nullable String value, CibSchema schema) {}

  private static final List<Addition> ADDITIONS =
      List.of(
          new Addition("tag", "id", null, new CibSchema(1, 3)),
          new Addition("rsc_location", "resource-discovery", null, new CibSchema(2, 2)),
          new Addition("rsc_order", "require-all", null, new CibSchema(2, 3)),
          new Addition("fencing-level", "target-pattern", null, new CibSchema(2, 4)),
          new Addition("fencing-level", "target-attribute", null, new CibSchema(2, 4)),
          new Addition("alert", "id", null, new CibSchema(2, 5)),
          new Addition("rsc_location", "rsc-pattern", null, new CibSchema(2, 6)),
          new Addition("bundle", "id", null, new CibSchema(2, 8)),
          new Addition("expression", "value-source", null, new CibSchema(2, 9)),
          new Addition("op", "on-fail", Task.DEMOTE.text(), new CibSchema(3, 4)),
          new Addition("rsc_expression", "id", null, new CibSchema(3, 4)),
          new Addition("op_expression", "id", null, new CibSchema(3, 4)),
          new Addition("expression", "type", "integer", new CibSchema(3, 5)),
          new Addition("rsc_colocation", "influence", null, new CibSchema(3, 6)));

  /** Reads the attribute {@code validate-with}. */
  static CibSchema parse(String name) {
    Matcher matcher = NAME.matcher(name);
    return matcher.matches()
        ? new CibSchema(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)))
        : DEFAULT;
  }

  /** Returns whether any schema allows an attribute. Drover has some words of its own. */
  static boolean isKnown(String element, String attribute, String value) {
    return switch (attribute) {
      case "id" -> element.equals("node") || value.matches("[\\p{L}_][\\p{L}\\p{N}_.-]*");
      case "on-fail" -> !value.equals("migrate");
      case "class" -> element.equals("rsc_expression") || !value.matches("compose|check");
      case DateTest.ZONE -> false;
      default -> true;
    };
  }

  /** Returns the later schema that an attribute needs; empty if this one allows it. */
  Optional<CibSchema> findUpgradeFor(String element, String attribute, String value) {
    return ADDITIONS.stream()
        .filter(each -> each.element.equals(element) && each.attribute.equals(attribute))
        .filter(each -> each.value == null || each.value.equals(value))
        .map(Addition::schema)
        .filter(this::isBefore)
        .findFirst();
  }

  private boolean isBefore(CibSchema other) {
    return Comparator.comparingInt(CibSchema::major)
            .thenComparingInt(CibSchema::minor)
            .compare(this, other)
        < 0;
  }

  /** Returns the value of an attribute or meta option, as this schema spells it. */
  String spell(String name, String value) {
    if (name.equals("enabled") || name.equals("record-pending")) {
      return ValueParser.parseBoolean(value).map(String::valueOf).orElse(value);
    }
    Role role = ROLE_NAMES.contains(name) ? Role.parse(value).orElse(null) : null;
    if (role == null) {
      return value;
    }
    if (isBefore(CURRENT_ROLES) && (role == Role.PROMOTED || role == Role.UNPROMOTED)) {
      return role == Role.PROMOTED ? "Master" : "Slave";
    }
    return role.label();
  }

  @Override
  public String toString() {
    return "pacemaker-" + major + "." + minor;
  }
}
