package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads attributes of a CIB, follows references and collects problems, so that the user sees all of
 * them at once.
 */
final class CibDocument {
  /** Further warnings are dropped. */
  private static final int MAX_WARNINGS = 200;

  private static final List<String> ROLES = List.of("Started", "Stopped", "Promoted", "Unpromoted");

  private final String name;
  private final XmlElement root;
  private final int problemLimit;
  private final Map<String, Map<String, XmlElement>> byNameAndId = new HashMap<>();
  private final List<InputProblem> problems = new ArrayList<>();

  /** A set, because several elements may refer to the same one. */
  private final Set<InputProblem> warnings;

  // A history repeats these values often. Sharing one copy saves memory and speeds up comparisons.
  private final Map<String, String> internedWords = new HashMap<>();
  private final Map<AgentId, AgentId> internedAgents = new HashMap<>();
  private final Map<Map<String, String>, Map<String, String>> internedMaps = new HashMap<>();

  CibDocument(String name, XmlElement root, int problemLimit) {
    this(name, root, problemLimit, new LinkedHashSet<>());
  }

  private CibDocument(String name, XmlElement root, int problemLimit, Set<InputProblem> warnings) {
    this.name = name;
    this.root = root;
    this.problemLimit = problemLimit;
    this.warnings = warnings;
  }

  /** Returns a reader of the same elements that throws at the first problem. */
  CibDocument strict() {
    return new CibDocument(name, root, 1, warnings);
  }

  XmlElement root() {
    return root;
  }

  /** Returns the shared copy of a word. */
  String intern(String word) {
    return internedWords.computeIfAbsent(word, first -> first);
  }

  /** Returns the shared copy of an agent. */
  AgentId intern(AgentId agent) {
    return internedAgents.computeIfAbsent(agent, first -> first);
  }

  /** Returns the shared, unmodifiable copy of a map. */
  Map<String, String> intern(Map<String, String> values) {
    return internedMaps.computeIfAbsent(values, Collections::unmodifiableMap);
  }

  /** Adds a problem, and throws all problems if there are too many. */
  void addProblem(XmlElement element, String found, String expected, @Nullable String suggestion)
      throws InputException {
    problems.add(
        new InputProblem(name, element.line(), element.column(), found, expected, suggestion));
    if (problems.size() >= problemLimit) {
      throwIfInvalid();
    }
  }

  /** Adds a warning about a part that has no effect, as in Pacemaker. */
  void addWarning(XmlElement element, String found, String expected, @Nullable String suggestion) {
    if (warnings.size() < MAX_WARNINGS) {
      warnings.add(
          new InputProblem(name, element.line(), element.column(), found, expected, suggestion));
    }
  }

  /** Returns the warnings in the order of the document. */
  List<InputProblem> warnings() {
    return InputException.sortByPosition(warnings);
  }

  /**
   * Returns the value of an attribute, and warns if it is none of the known words in upper or lower
   * case.
   */
  @Nullable String word(XmlElement element, String attribute, List<String> known) {
    String value = element.get(attribute);
    if (value != null && known.stream().noneMatch(value::equalsIgnoreCase)) {
      addWarning(
          element,
          value,
          "one of " + String.join(", ", known) + " in `" + attribute + "`",
          SpellingSuggestion.hint(value, known));
    }
    return value;
  }

  /** Returns whether the CIB has a schema in which some defaults were cluster options. */
  boolean isBeforeVersion3() {
    return root.get("validate-with", "pacemaker-3").matches("pacemaker-[12]\\b.*");
  }

  /** Adds a problem for a word that is not among the known ones. */
  void addUnknownWord(XmlElement element, String word, String expected, Collection<String> known)
      throws InputException {
    addProblem(element, word, expected, SpellingSuggestion.hint(word, known));
  }

  /** Throws an exception if any problem was found. */
  void throwIfInvalid() throws InputException {
    if (!problems.isEmpty()) {
      throw new InputException(problems);
    }
  }

  /**
   * Follows the {@code id-ref} of an element.
   *
   * @return the referenced element of the same name, or the element itself if it has no reference;
   *     empty if the reference is invalid, which adds a problem
   */
  Optional<XmlElement> resolve(XmlElement element) throws InputException {
    String reference = element.get("id-ref");
    if (reference == null) {
      return Optional.of(element);
    }
    // Built only when needed: most elements belong to a history, which nothing refers to.
    Map<String, XmlElement> byId = byNameAndId.computeIfAbsent(element.name(), this::elementsById);
    XmlElement target = byId.get(reference);
    if (target == null) {
      addUnknownWord(
          element, reference, "the id of a <" + element.name() + "> element", byId.keySet());
    }
    return Optional.ofNullable(target);
  }

  private Map<String, XmlElement> elementsById(String elementName) {
    Map<String, XmlElement> byId = new LinkedHashMap<>();
    root.selfAndDescendants()
        .filter(e -> e.is(elementName) && e.get("id") != null)
        .forEach(e -> byId.putIfAbsent(e.id(), e));
    return byId;
  }

  /** Returns the children of this name in document order, with references followed. */
  List<XmlElement> resolvedChildren(XmlElement parent, String childName) throws InputException {
    List<XmlElement> resolved = new ArrayList<>();
    for (XmlElement child : parent.children(childName).toList()) {
      resolve(child).ifPresent(resolved::add);
    }
    return resolved;
  }

  /**
   * Returns the value of an attribute. If it is missing, adds a problem and returns an empty text.
   */
  String requiredAttribute(XmlElement element, String attribute) throws InputException {
    String value = element.get(attribute);
    if (value == null) {
      addProblem(element, element.toString(), "an attribute `" + attribute + "`", null);
      return "";
    }
    return intern(value);
  }

  @Nullable Score score(XmlElement element, String attribute) throws InputException {
    String expected = "a score in `%s`: an integer, INFINITY or -INFINITY";
    return parse(element, attribute, Score::parse, expected, List.of("INFINITY", "-INFINITY"));
  }

  @Nullable Boolean booleanValue(XmlElement element, String attribute) throws InputException {
    String expected = "`true` or `false` in `%s`";
    return parse(element, attribute, ValueParser::parseBoolean, expected, List.of("true", "false"));
  }

  boolean booleanValue(XmlElement element, String attribute, boolean defaultValue)
      throws InputException {
    Boolean value = booleanValue(element, attribute);
    return value == null ? defaultValue : value;
  }

  @Nullable Role role(XmlElement element, String attribute) throws InputException {
    String expected = "a role in `%s`: " + String.join(", ", ROLES);
    return parse(element, attribute, Role::parse, expected, ROLES);
  }

  /** Parses an optional attribute. In {@code expected}, {@code %s} stands for its name. */
  private <T> @Nullable T parse(
      XmlElement element,
      String attribute,
      Function<String, Optional<T>> parser,
      String expected,
      List<String> known)
      throws InputException {
    String text = element.get(attribute);
    T value = text == null ? null : parser.apply(text).orElse(null);
    if (text != null && value == null) {
      addUnknownWord(element, text, expected.formatted(attribute), known);
    }
    return value;
  }

  /** Returns an attribute as a whole number, or the default if it is missing or invalid. */
  long number(XmlElement element, String attribute, long defaultValue) throws InputException {
    String text = element.get(attribute);
    if (text == null) {
      return defaultValue;
    }
    try {
      return Long.parseLong(text.strip());
    } catch (NumberFormatException notANumber) {
      addProblem(element, text, "an integer in `" + attribute + "`", null);
      return defaultValue;
    }
  }
}
