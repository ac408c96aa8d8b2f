package dev.drover.format.xml;

import dev.drover.model.fact.ValueParser;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an OCF agent or a fence agent says about itself.
 *
 * @param summary one line; may be empty
 * @param description several lines; may be empty
 * @param ocfVersion the version of the standard, not of the agent; may be empty
 */
public record AgentMetadata(
    String summary,
    String description,
    String ocfVersion,
    List<Parameter> parameters,
    List<Action> actions) {
  /** A property of a parameter. Its attribute has the same name in lower case. */
  public enum Flag {
    /** The agent declares the parameter as required, even if it has a default. */
    REQUIRED,
    /** Another parameter replaces it. */
    DEPRECATED,
    UNIQUE,
    RELOADABLE,
    PRIVATE
  }

  /**
   * A parameter of an agent.
   *
   * @param type {@code string}, {@code integer}, {@code boolean}, {@code select}, …; may be empty
   * @param defaultValue null if there is none
   * @param replacedName the deprecated parameter that this one replaces; null if there is none
   * @param values the allowed values; empty for any
   * @param description may be empty
   */
  public record Parameter(
      String name,
      Set<Flag> flags,
      String type,
      @Nullable String defaultValue,
      @Nullable String replacedName,
      List<String> values,
      String description) {
    public boolean is(Flag flag) {
      return flags.contains(flag);
    }

    /** Returns whether a resource must set the parameter, because there is no default. */
    public boolean mustBeSet() {
      boolean hasDefault = defaultValue != null && !defaultValue.isEmpty();
      return is(Flag.REQUIRED) && !is(Flag.DEPRECATED) && !hasDefault;
    }
  }

  /** An action of an agent, with attributes such as {@code timeout} and {@code automatic}. */
  public record Action(String name, Map<String, String> attributes) {
    /** Returns the value of an attribute; empty if it is missing. */
    public String get(String attribute) {
      return attributes.getOrDefault(attribute, "");
    }

    public boolean isTrue(String attribute) {
      return ValueParser.isTrue(get(attribute));
    }
  }

  public boolean hasAction(String name) {
    return actions.stream().anyMatch(action -> action.name().equals(name));
  }

  /** Returns the names of the parameters that have a flag, or of those that lack it. */
  public List<String> parameterNames(Flag flag, boolean hasFlag) {
    return parameters.stream()
        .filter(each -> !each.name().isEmpty() && each.is(flag) == hasFlag)
        .map(Parameter::name)
        .distinct()
        .toList();
  }
}
