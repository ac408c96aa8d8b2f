package dev.drover.cli.configuration.edit;

import dev.drover.format.InputException;
import dev.drover.format.configuration.ConstraintWords;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes the constraints of a cluster file by the words of {@code pcs constraint}. {@link
 * LocationChanges} does so for locations.
 */
public final class ConstraintChanges {
  private static final String SECTION = "constraints";
  private static final Set<String> ACTIONS = Set.copyOf(ConstraintWords.ACTIONS);
  private static final Set<String> ROLES =
      Set.of("stopped", "started", "promoted", "unpromoted", "master", "slave");

  /** Settings of a set of resources; others belong to the whole constraint. */
  private static final Set<String> SET_OPTIONS =
      Set.of("sequential", "require-all", "action", "role");

  private final ClusterDocument document;

  public ConstraintChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * Adds an order.
   *
   * @param words such as {@code start db then start web kind=Optional}
   */
  public void addOrder(List<String> words) {
    int then = words.indexOf("then");
    List<String> first = words.subList(0, Math.max(0, then));
    List<String> rest = words.subList(then + 1, words.size());
    int thenLength = rest.isEmpty() ? 0 : ACTIONS.contains(rest.get(0)) ? 2 : 1;
    boolean isValid =
        then > 0 && first.size() == (ACTIONS.contains(first.get(0)) ? 2 : 1) && thenLength > 0;
    if (!isValid || rest.size() < thenLength) {
      throw new InvalidWordsException(
          String.join(" ", words), "two actions such as `start db then start web`");
    }
    YamlNode.Mapping order =
        YamlNodes.with(
            YamlNodes.map(),
            "order",
            YamlNodes.texts(
                List.of(String.join(" ", first), String.join(" ", rest.subList(0, thenLength)))));
    document.append(SECTION, withOptions(order, rest.subList(thenLength, rest.size())));
  }

  private static YamlNode.Mapping withOptions(YamlNode.Mapping constraint, List<String> words) {
    YamlNode.Mapping result = constraint;
    for (Map.Entry<String, String> option : SettingWords.parseOptions(words).entrySet()) {
      String value =
          option.getKey().equals("kind") ? capitalized(option.getValue()) : option.getValue();
      result = YamlNodes.with(result, option.getKey(), YamlNodes.text(value));
    }
    return result;
  }

  private static String capitalized(String word) {
    return word.isEmpty()
        ? word
        : word.substring(0, 1).toUpperCase(Locale.ROOT)
            + word.substring(1).toLowerCase(Locale.ROOT);
  }

  /**
   * Adds a colocation.
   *
   * @param words such as {@code Started web with Promoted db INFINITY}
   */
  public void addColocation(List<String> words) {
    int with = words.indexOf("with");
    List<String> dependent = words.subList(0, Math.max(0, with));
    List<String> rest = words.subList(with + 1, words.size());
    int primaryLength = rest.isEmpty() ? 0 : isRole(rest.get(0)) ? 2 : 1;
    boolean isValid =
        with > 0
            && dependent.size() == (isRole(dependent.get(0)) ? 2 : 1)
            && primaryLength > 0
            && rest.size() >= primaryLength;
    if (!isValid) {
      throw new InvalidWordsException(
          String.join(" ", words), "two resources such as `web with db`");
    }
    List<String> options = new ArrayList<>(rest.subList(primaryLength, rest.size()));
    String score = "INFINITY";
    if (!options.isEmpty() && !options.get(0).contains("=")) {
      score = checkedScore(options.remove(0));
    }
    Map<String, String> entries = new LinkedHashMap<>();
    entries.put("colocate", dependent.get(dependent.size() - 1));
    entries.put("with", rest.get(primaryLength - 1));
    entries.put("score", score);
    if (dependent.size() == 2) {
      entries.put("role", SettingWords.role(dependent.get(0)));
    }
    if (primaryLength == 2) {
      entries.put("with-role", SettingWords.role(rest.get(0)));
    }
    document.append(SECTION, withOptions(YamlNodes.texts(entries), options));
    document.addSubject(dependent.get(dependent.size() - 1));
  }

  private static boolean isRole(String word) {
    return ROLES.contains(word.toLowerCase(Locale.ROOT));
  }

  private static String checkedScore(String word) {
    if (Score.parse(word).isEmpty()) {
      throw new InvalidWordsException(word, "a score such as `INFINITY`, `-INFINITY` or `100`");
    }
    return word;
  }

  /**
   * Adds a constraint on sets of resources.
   *
   * @param key {@code order-sets}, {@code colocate-sets} or {@code sets} for a ticket
   * @param constraint what the constraint contains besides the sets
   * @param sections with the names and settings of a set after each {@code set}, and the options of
   *     the constraint after {@code setoptions}
   */
  public void addSets(String key, YamlNode.Mapping constraint, WordSections sections) {
    List<YamlNode> sets = new ArrayList<>();
    List<String> options = new ArrayList<>(sections.after("setoptions"));
    for (List<String> words : sections.each("set")) {
      List<String> names = words.stream().filter(word -> !word.contains("=")).toList();
      if (names.isEmpty()) {
        throw new InvalidWordsException("set", "resources after it, such as `set web db`");
      }
      Map<String, String> settings = new LinkedHashMap<>();
      for (String word : words.stream().filter(word -> word.contains("=")).toList()) {
        if (SET_OPTIONS.contains(word.replaceFirst("=.*", ""))) {
          settings.putAll(SettingWords.parseOptions(List.of(word)));
        } else {
          options.add(word);
        }
      }
      YamlNode resources = YamlNodes.texts(names);
      YamlNode.Mapping set = YamlNodes.with(YamlNodes.map(), "resources", resources);
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        set = YamlNodes.with(set, setting.getKey(), YamlNodes.text(setting.getValue()));
      }
      sets.add(settings.isEmpty() ? resources : set);
    }
    document.append(
        SECTION, withOptions(YamlNodes.with(constraint, key, YamlNodes.list(sets)), options));
  }

  /**
   * Adds a constraint on a ticket.
   *
   * @param words the ticket, the resource with an optional role before it, and options
   */
  public void addTicket(List<String> words) {
    List<String> names = words.stream().filter(word -> !word.contains("=")).toList();
    if (names.size() != 2 && !(names.size() == 3 && isRole(names.get(1)))) {
      throw new InvalidWordsException(
          String.join(" ", words), "a ticket and a resource, such as `siteA db`");
    }
    Map<String, String> entries = new LinkedHashMap<>();
    entries.put("ticket", names.get(0));
    entries.put("resource", names.get(names.size() - 1));
    if (names.size() == 3) {
      entries.put("role", SettingWords.role(names.get(1)));
    }
    document.append(
        SECTION,
        withOptions(
            YamlNodes.texts(entries), words.stream().filter(word -> word.contains("=")).toList()));
  }

  /** Removes constraints by their names. */
  public void delete(List<String> names) throws InputException {
    List<String> known = document.constraintNames();
    for (String name : names) {
      if (!known.contains(name)) {
        throw document.unknownName(name, "the name of a constraint", known);
      }
    }
    Set<YamlNode> removed = new LinkedHashSet<>();
    List<YamlNode> constraints = YamlNodes.items(document.section(SECTION));
    for (int i = 0; i < constraints.size(); i++) {
      if (names.contains(known.get(i))) {
        removed.add(constraints.get(i));
      }
    }
    removeIf(removed::contains);
  }

  /**
   * Removes all constraints of a kind that match.
   *
   * @param description what they should be, for the problem if there is none
   */
  public void deleteMatching(String description, Predicate<YamlNode.Mapping> isMeant)
      throws InputException {
    if (!removeIf(isMeant)) {
      throw document.problem(
          "no such constraint", description, "run `drover constraint` to list them");
    }
  }

  private boolean removeIf(Predicate<YamlNode.Mapping> isMeant) {
    YamlNode old = document.section(SECTION);
    List<YamlNode> kept = new ArrayList<>(YamlNodes.items(old));
    boolean isChanged =
        kept.removeIf(
            constraint -> constraint instanceof YamlNode.Mapping map && isMeant.test(map));
    if (isChanged) {
      document.setSection(SECTION, ClusterDocument.copyOf(old, kept));
    }
    return isChanged;
  }

  /** Returns whether an order names one of these resources. */
  public static boolean ordersAny(YamlNode.Mapping constraint, List<String> resources) {
    return YamlNodes.items(YamlNodes.get(constraint, "order")).stream()
        .anyMatch(
            action ->
                action instanceof YamlNode.Scalar text
                    && resources.contains(text.value().replaceFirst("^.*\\s", "")));
  }

  /** Returns whether a colocation is between two resources, in any direction. */
  public static boolean colocates(
      YamlNode.Mapping constraint, @Nullable String one, @Nullable String other) {
    String dependent = YamlNodes.getText(constraint, "colocate");
    String primary = YamlNodes.getText(constraint, "with");
    return dependent != null
        && primary != null
        && ((dependent.equals(one) && primary.equals(other))
            || (dependent.equals(other) && primary.equals(one)));
  }
}
