package dev.drover.rules.compiler;

import dev.drover.format.SpellingSuggestion;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Leads from the getters and constructors of Java beans to the methods that facts have. */
record MemberHints(FactVocabulary vocabulary) {
  private static final Pattern BEAN_METHOD = Pattern.compile("(get|is|set)(\\p{Upper})(\\w*)");

  /** Returns a hint for a name that a type does not have; null if there is none. */
  @Nullable String forUnknownMember(String name, String type) {
    Set<String> members = vocabulary.memberNames(type);
    Matcher bean = BEAN_METHOD.matcher(name);
    if (bean.matches()) {
      if (bean.group(1).equals("set")) {
        return "facts never change; conclude a new fact with `insertLogical`";
      }
      String property = bean.group(2) + bean.group(3);
      Optional<String> accessor =
          members.stream()
              .filter(member ->
                  member.equalsIgnoreCase(property) || member.equalsIgnoreCase("is" + property))
              .findFirst()
              .or(() -> SpellingSuggestion.closest(name, members))
              .or(() -> SpellingSuggestion.closest(property, members));
      return accessor.map(found -> SpellingSuggestion.didYouMean(found + "()")).orElse(null);
    }
    if (name.equals("of")) {
      return forConstructor(type, 0)
          .or(() -> vocabulary.constructorCall(type).map(call -> "use `" + call + "`"))
          .orElse(null);
    }
    return SpellingSuggestion.hint(name, members);
  }

  /** Lists the constants of a type; null if it is unknown or has none. */
  @Nullable String forConstant(String type) {
    String constants =
        vocabulary.find(type).stream()
            .flatMap(found -> Stream.of(found.getFields()))
            .filter(field -> Modifier.isStatic(field.getModifiers()))
            .map(field -> "`" + field.getName() + "`")
            .sorted()
            .collect(Collectors.joining(", "));
    return constants.isEmpty() ? null : "`" + type + "` has " + constants;
  }

  /**
   * Names the factory methods of a type, beginning with the one that fits best.
   *
   * @param arguments the number of arguments that the rule passes
   * @return empty if it has none, or if the constructor takes that many arguments
   */
  Optional<String> forConstructor(String type, int arguments) {
    Class<?> found = vocabulary.find(type).filter(Class::isRecord).orElse(null);
    if (found == null || found.getRecordComponents().length == arguments) {
      return Optional.empty();
    }
    List<String> factories =
        Stream.of(found.getMethods())
            .filter(FactVocabulary::isFactory)
            .sorted(
                Comparator.<Method>comparingInt(
                        method -> Math.abs(method.getParameterCount() - arguments))
                    .thenComparing(method -> !method.getName().equals("of"))
                    .thenComparing(Method::toString))
            .map(method -> "`" + found.getSimpleName() + "." + signatureOf(method) + "`")
            .toList();
    return factories.isEmpty()
        ? Optional.empty()
        : Optional.of("use " + String.join(" or ", factories));
  }

  /** Returns the signatures of the methods with a name; empty if the type is unknown. */
  String signaturesOf(String type, String name) {
    return vocabulary.find(type).stream()
        .flatMap(found -> Stream.of(found.getMethods()))
        .filter(method -> method.getName().equals(name))
        .map(method -> "`" + signatureOf(method) + "`")
        .sorted()
        .collect(Collectors.joining(" or "));
  }

  private static String signatureOf(Method method) {
    return method.getName() + FactVocabulary.describeParameters(method);
  }
}
