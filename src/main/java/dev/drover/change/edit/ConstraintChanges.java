package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.configuration.ConstraintWords;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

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

  /** The options of each kind of constraint, by their keys in a cluster file. */
  private static final Map<ConstraintKind, List<String>> OPTIONS =
      Map.of(
          ConstraintKind.ORDER, List.of("id", "kind", "score", "symmetrical", "require-all"),
          ConstraintKind.COLOCATION,
              List.of("id", "score", "role", "with-role", "node-attribute", "influence"),
          ConstraintKind.TICKET, List.of("id", "ticket", "role", "loss-policy"));

  /** The keys of a cluster file for options that have other names in a CIB. */
  private static final Map<String, String> KEYS_BY_CIB_NAME =
      Map.of("rsc-role", "role", "with-rsc-role", "with-role");

  /** Two constraints are duplicates if they differ only in these settings. */
  private static final List<String> DETAILS =
      List.of(
          "kind",
          "symmetrical",
          "require-all",
          "score",
          "node-attribute",
          "influence",
          "loss-policy");

  private final ClusterDocument document;

  public ConstraintChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * Adds an order.
   *
   * @param words such as {@code start db then start web kind=Optional}
   */
  public void addOrder(List<String> words) throws InputException {
    int then = words.indexOf("then");
    if (then != words.lastIndexOf("then")) {
      throw new InvalidWordsException(
          String.join(" ", words),
          "only one `then`",
          "use `drover constraint order set` for more than two resources");
    }
    List<String> first = words.subList(0, Math.max(0, then));
    List<String> rest = words.subList(then + 1, words.size());
    int thenLength = lengthOfOrderSide(rest);
    boolean isValid = then > 0 && first.size() == lengthOfOrderSide(first) && thenLength > 0;
    if (!isValid || rest.size() < thenLength) {
      throw new InvalidWordsException(words, "two actions such as `start db then start web`");
    }
    // Without an action of its own, the second resource would get that of the first.
    boolean needsAction = thenLength == 1 && first.size() == 2 && !Task.START.matches(first.get(0));
    String second = (needsAction ? "start " : "") + String.join(" ", rest.subList(0, thenLength));
    YamlNode.Mapping order =
        YamlNodes.with(
            YamlNodes.map(), "order", YamlNodes.texts(List.of(String.join(" ", first), second)));
    add(
        withOptions(
            order,
            rest.subList(thenLength, rest.size()).stream()
                .map(word ->
                    word.matches("(non)?symmetrical")
                        ? "symmetrical=" + !word.startsWith("non")
                        : word)
                .toList()));
  }

  /** Returns how many of the leading words name a resource and its optional action. */
  private static int lengthOfOrderSide(List<String> words) {
    if (words.isEmpty()) {
      return 0;
    }
    return ACTIONS.contains(words.get(0)) ? 2 : 1;
  }

  /**
   * Adds a constraint, unless the file contains it already. A duplicate with other settings needs
   * {@code --force}.
   */
  void add(YamlNode.Mapping constraint) throws InputException {
    String id = YamlNodes.getText(constraint, "id");
    List<String> names = document.constraintNames();
    List<YamlNode> constraints = YamlNodes.items(document.section(SECTION));
    String duplicate = null;
    for (int i = 0; i < constraints.size(); i++) {
      YamlNode other = constraints.get(i);
      if (ComparableContent.ofConstraint(other).equals(ComparableContent.ofConstraint(constraint))
          && (id == null || id.equals(names.get(i)))) {
        return;
      }
      if (withoutDetails(other).equals(withoutDetails(constraint))) {
        duplicate = names.get(i);
      }
    }
    if (duplicate != null && !document.isForced()) {
      throw document.problem(
          "a duplicate of `" + duplicate + "` with other settings",
          "a new constraint",
          "run `drover constraint delete %s` first, or use `--force` to keep both"
              .formatted(duplicate));
    }
    for (String resource : ReferenceRenamer.namesIn(constraint)) {
      YamlNode.Mapping clone = document.enclosingClone(resource);
      if (clone != null) {
        document.addNote(
            "warning: `%s` is in the clone `%s`; name the clone to cover all its instances"
                .formatted(resource, ResourceTree.name(clone)));
      }
    }
    document.append(SECTION, constraint);
  }

  private static Map<String, Object> withoutDetails(YamlNode constraint) {
    Map<String, Object> content = ComparableContent.ofConstraint(constraint);
    if (ConstraintKind.of(constraint) != ConstraintKind.LOCATION) {
      DETAILS.forEach(content::remove);
    }
    return content;
  }

  private static YamlNode.Mapping withOptions(YamlNode.Mapping constraint, List<String> words) {
    ConstraintKind kind =
        constraint.entries().containsKey("sets")
            ? ConstraintKind.TICKET
            : ConstraintKind.of(constraint);
    List<String> known = OPTIONS.getOrDefault(kind, List.of());
    Map<String, String> options = new LinkedHashMap<>();
    SettingWords.parseOptions(words)
        .forEach((name, value) -> {
          String key = KEYS_BY_CIB_NAME.getOrDefault(name, name);
          if (!known.contains(key)) {
            throw new InvalidWordsException(name, "one of " + String.join(", ", known));
          }
          if (kind == ConstraintKind.ORDER && key.equals("score")) {
            boolean isOptional = Score.ZERO.equals(Score.parse(checkedScore(value), Score.ZERO));
            SettingWords.put(options, "kind", isOptional ? "Optional" : "Mandatory");
          } else {
            SettingWords.put(options, key, key.equals("kind") ? capitalized(value) : value);
          }
        });
    return YamlNodes.withTexts(constraint, options);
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
   * @param words such as {@code Started web with Promoted db INFINITY}, or {@code web db} as in
   *     {@code pcs} 0.9
   */
  public void addColocation(List<String> words) throws InputException {
    int with = words.indexOf("with");
    if (with != words.lastIndexOf("with")) {
      throw new InvalidWordsException(
          String.join(" ", words),
          "only one `with`",
          "use `drover constraint colocation set` for more than two resources");
    }
    List<String> dependent = words.subList(0, with < 0 ? Math.min(1, words.size()) : with);
    List<String> rest = words.subList(with < 0 ? dependent.size() : with + 1, words.size());
    boolean hasRole = dependent.size() == 2 && isRole(dependent.get(0));
    if ((dependent.size() != 1 && !hasRole) || rest.isEmpty() || rest.get(0).contains("=")) {
      throw new InvalidWordsException(words, "two resources such as `web with db`");
    }
    boolean hasPrimaryRole =
        rest.size() > 1
            && isRole(rest.get(0))
            && !rest.get(1).contains("=")
            && Score.parse(rest.get(1)).isEmpty();
    int primary = hasPrimaryRole ? 1 : 0;
    List<String> options = new ArrayList<>(rest.subList(primary + 1, rest.size()));
    if (!options.isEmpty() && !options.get(0).contains("=")) {
      options.set(0, "score=" + checkedScore(options.get(0)));
    }
    if (hasPrimaryRole) {
      options.add(0, "with-role=" + rest.get(0));
    }
    if (hasRole) {
      options.add(0, "role=" + dependent.get(0));
    }
    Map<String, String> entries = new LinkedHashMap<>();
    entries.put("colocate", dependent.get(dependent.size() - 1));
    entries.put("with", rest.get(primary));
    entries.put("score", "INFINITY");
    add(withOptions(YamlNodes.texts(entries), options));
    document.addSubject(dependent.get(dependent.size() - 1));
  }

  private static boolean isRole(String word) {
    return ROLES.contains(word.toLowerCase(Locale.ROOT));
  }

  static String checkedScore(String word) {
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
  public void addSets(String key, YamlNode.Mapping constraint, WordSections sections)
      throws InputException {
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
          SettingWords.parseOptions(List.of(word))
              .forEach((name, value) -> SettingWords.put(settings, name, value));
        } else {
          options.add(word);
        }
      }
      YamlNode resources = YamlNodes.texts(names);
      YamlNode.Mapping set = YamlNodes.with(YamlNodes.map(), "resources", resources);
      sets.add(settings.isEmpty() ? resources : YamlNodes.withTexts(set, settings));
    }
    add(withOptions(YamlNodes.with(constraint, key, YamlNodes.list(sets)), options));
  }

  /**
   * Adds a constraint on a ticket.
   *
   * @param words the ticket, the resource with an optional role before it, and options
   */
  public void addTicket(List<String> words) throws InputException {
    List<String> names = words.stream().filter(word -> !word.contains("=")).toList();
    if (names.size() != 2 && !(names.size() == 3 && isRole(names.get(1)))) {
      throw new InvalidWordsException(words, "a ticket and a resource, such as `siteA db`");
    }
    List<String> options = new ArrayList<>(List.of("ticket=" + names.get(0)));
    if (names.size() == 3) {
      options.add("role=" + names.get(1));
    }
    words.stream().filter(word -> word.contains("=")).forEach(options::add);
    YamlNode.Mapping ticket = YamlNodes.texts(Map.of("ticket", names.get(0)));
    add(
        withOptions(
            YamlNodes.with(ticket, "resource", YamlNodes.text(names.get(names.size() - 1))),
            options));
  }

  /**
   * Removes constraints, and rules of location constraints, by their names or by the ids that
   * {@code pcs} gives them.
   */
  public void delete(List<String> ids) throws InputException {
    Map<String, String> names = PcsAliases.constraintNames(document);
    Set<String> constraints = new HashSet<>();
    List<String> rules = new ArrayList<>();
    for (String id : ids) {
      String name = names.get(id);
      if (name == null) {
        rules.add(id);
      } else {
        constraints.add(name);
      }
    }
    new LocationRuleChanges(document).delete(rules, constraints, "the name of a constraint");
  }

  /**
   * Removes resources from all orders. An order goes if it loses a resource that is not one of a
   * set, or its last set.
   */
  public void removeFromOrders(List<String> resources) throws InputException {
    removeFrom(resources, constraint -> ConstraintKind.of(constraint) == ConstraintKind.ORDER);
  }

  /**
   * Removes the constraints on a ticket.
   *
   * @param words the ticket, and a resource unless all are meant
   */
  public void removeTicket(List<String> words) throws InputException {
    if (words.size() > 2) {
      throw new InvalidWordsException(words, "a ticket and a resource, such as `siteA db`");
    }
    Predicate<YamlNode.Mapping> hasTicket =
        constraint -> words.get(0).equals(YamlNodes.getText(constraint, "ticket"));
    if (words.size() == 1) {
      removeIf(hasTicket, name -> null);
    } else {
      removeFrom(words.subList(1, 2), hasTicket);
    }
  }

  /** Removes the colocations between two resources, in any direction. */
  public void removeColocation(List<String> resources) throws InputException {
    if (resources.size() != 2) {
      throw new InvalidWordsException(resources, "two resources such as `web db`");
    }
    removeFrom(
        resources,
        constraint ->
            constraint.entries().containsKey("colocate")
                && ReferenceRenamer.namesIn(constraint).containsAll(resources));
  }

  private void removeFrom(List<String> resources, Predicate<YamlNode.Mapping> isMeant)
      throws InputException {
    for (String resource : resources) {
      if (document.constraintsNaming(resource).isEmpty()) {
        document.expandTags(List.of(resource)); // rejects an unknown name
      }
    }
    removeIf(isMeant, name -> resources.contains(name) ? null : name);
  }

  private void removeIf(Predicate<YamlNode.Mapping> isMeant, ReferenceRenamer.Renaming removal) {
    YamlNode old = document.section(SECTION);
    document.renameInConstraints(isMeant, removal);
    if (Objects.equals(old, document.section(SECTION))) {
      document.addNote("there is no such constraint: see `drover constraint`");
    }
  }
}
