package dev.drover.format.cib;

import dev.drover.model.Role;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the constraints that Pacemaker's tools add to a CIB when an operator moves or bans a
 * resource. They stay there until somebody removes them.
 */
public final class PacemakerMoves {
  private static final Pattern ID = Pattern.compile("cli-(prefer|ban)-.+");

  private PacemakerMoves() {}

  /** Returns whether Pacemaker's tools created a constraint. */
  public static boolean contains(LocationConstraint constraint) {
    return ID.matcher(constraint.id()).matches();
  }

  /**
   * Returns the ids of such constraints for a resource, and of Drover's in an exported file.
   *
   * @param filter selects constraints by their node and role, each of which may be null
   */
  public static List<String> findIds(
      Configuration configuration,
      String resource,
      BiPredicate<@Nullable String, @Nullable Role> filter) {
    return configuration.locations().stream()
        .filter(constraint -> resource.equals(constraint.resource()))
        .filter(constraint -> LocationConstraint.isMadeByCommand(constraint.id()))
        .filter(constraint -> filter.test(nodeOf(constraint), constraint.role()))
        .map(LocationConstraint::id)
        .toList();
  }

  /** Returns the node of a move or ban. One that expires names its node in a rule. */
  private static @Nullable String nodeOf(LocationConstraint constraint) {
    for (LocationConstraint.LocationRule rule : constraint.rules()) {
      if (rule.condition() instanceof ConditionExpression.All all) {
        for (ConditionExpression part : all.parts()) {
          if (part instanceof ConditionExpression.AttributeTest test
              && test.attribute().equals("#uname")) {
            return test.value();
          }
        }
      }
    }
    return constraint.node();
  }

  /**
   * Removes constraints from the text of a CIB, and leaves the rest of the text as it is.
   *
   * @param reader reads a configuration, and throws an {@link IllegalArgumentException} if the text
   *     is invalid
   * @return empty if the constraints cannot be removed, for example because the text is not a CIB
   */
  public static Optional<String> remove(
      List<String> ids, String text, Function<String, Configuration> reader) {
    String shorter = text;
    for (String id : ids) {
      shorter = elementPattern(id).matcher(shorter).replaceFirst("");
    }
    Configuration before = reader.apply(text);
    Configuration expected =
        before.withLocations(
            before.locations().stream()
                .filter(constraint -> !ids.contains(constraint.id()))
                .toList());
    try {
      return Optional.of(shorter).filter(changed -> reader.apply(changed).equals(expected));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Pattern elementPattern(String id) {
    return Pattern.compile(
        "[ \\t]*<rsc_location\\b(?=[^>]*\\sid=[\"']%s[\"'])[^>]*?(/>|>.*?</rsc_location>)[ \\t]*\\n?"
            .formatted(Pattern.quote(id)),
        Pattern.DOTALL);
  }
}
