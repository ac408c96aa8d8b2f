package dev.drover.rules.source;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the manifest of a policy, which names the built-in rules that the policy does not use.
 *
 * @param displayPath its path as the user wrote it, for messages
 * @param entries the entries that could be read
 * @param guarded what may not start while the policy fails; null unless it fails closed
 * @param problems the mistakes in its text
 */
public record PolicyManifest(
    String displayPath,
    String text,
    List<Entry> entries,
    @Nullable GuardedResources guarded,
    List<RuleProblem> problems) {
  public static final String FILE_NAME = "policy.yaml";

  private static final String FAIL_CLOSED = "fail-closed";

  /** Finds a key of scenarios or cluster files, which may have the name of a manifest. */
  private static final Pattern KEY_OF_OTHER_FILES =
      Pattern.compile("(?m)^(scenario|steps|cluster|nodes|resources) *:");

  static final Pattern OWN_KEY = Pattern.compile("(?m)^(disable|replace|fail-closed) *:");
  private static final Pattern LINE_WITHOUT_CONTENT = Pattern.compile("\\s*(---\\s*)?(#.*)?");

  /** What a policy does with a built-in rule. */
  public enum Change {
    DISABLE("disable", "disabled", "The names of built-in rules that are not used."),
    REPLACE(
        "replace",
        "replaced",
        "The names of built-in rules that are replaced by your rule of the same name.");

    private final String key;
    private final String participle;
    private final String comment;

    Change(String key, String participle, String comment) {
      this.key = key;
      this.participle = participle;
      this.comment = comment;
    }

    /** Returns the key of the list in the manifest. */
    public String key() {
      return key;
    }
  }

  /**
   * Names one built-in rule.
   *
   * @param rule its name, or the id of a check
   */
  public record Entry(Change change, String rule, @Nullable String reason, TextPosition position) {
    public boolean hasReason() {
      return reason != null && !reason.isBlank();
    }

    /** Describes the entry on one line, such as {@code disabled: NAME (REASON)}. */
    public String describe() {
      return change.participle
          + ": "
          + rule
          + (reason == null ? "" : " (" + reason.strip().replaceAll("\\s+", " ") + ")");
    }
  }

  /**
   * Reads a file if it is a manifest.
   *
   * @throws InvalidRulesException if it has the name of a manifest, but cannot be read
   */
  public static Optional<PolicyManifest> read(Path file) {
    if (!file.endsWith(FILE_NAME) || !(Files.exists(file) || Files.isSymbolicLink(file))) {
      return Optional.empty();
    }
    try {
      String text = YamlTreeReader.load(file);
      return isOtherFile(text) ? Optional.empty() : Optional.of(parse(text, file.toString()));
    } catch (InputException unreadable) {
      throw new InvalidRulesException(toRuleProblems(unreadable.problems()));
    }
  }

  /** Returns whether a text is a scenario or a cluster file, whatever its name is. */
  static boolean isOtherFile(String text) {
    return KEY_OF_OTHER_FILES.matcher(text).find() && !OWN_KEY.matcher(text).find();
  }

  /** Returns whether a text has more than comments and empty lines. */
  static boolean hasContent(String text) {
    return !text.lines().allMatch(LINE_WITHOUT_CONTENT.asMatchPredicate());
  }

  /** Parses the text of a manifest. Its mistakes become part of the result. */
  public static PolicyManifest parse(String text, String displayPath) {
    ProblemCollector problems = new ProblemCollector(displayPath);
    List<Entry> entries = new ArrayList<>();
    GuardedResources guarded = null;
    try {
      if (hasContent(text)) {
        List<String> keys = List.of(Change.DISABLE.key(), Change.REPLACE.key(), FAIL_CLOSED);
        YamlNode root = YamlTreeReader.parse(text, problems);
        MapReader manifest = MapReader.open(root, "the manifest of a policy", keys, problems);
        readEntries(manifest, entries, problems);
        guarded = readGuarded(manifest, problems);
      }
    } catch (InputException invalid) {
      return new PolicyManifest(
          displayPath, text, List.of(), null, toRuleProblems(invalid.problems()));
    }
    return new PolicyManifest(
        displayPath, text, List.copyOf(entries), guarded, toRuleProblems(problems.problems()));
  }

  /** Returns the text of a manifest, with comments that explain it. */
  public static String write(List<Entry> entries) {
    return write(entries, null);
  }

  /** Returns the text of a manifest that fails closed, unless {@code guarded} is null. */
  public static String write(List<Entry> entries, @Nullable GuardedResources guarded) {
    StringBuilder text =
        new StringBuilder(
            "# The rules in this directory extend the built-in rules, which `drover rules` lists.\n");
    for (Change change : Change.values()) {
      text.append("\n# ").append(change.comment).append('\n').append(change.key).append(":\n");
      for (Entry entry : entries.stream().filter(each -> each.change() == change).toList()) {
        text.append("  - rule: ")
            .append(YamlNodes.toLine(YamlNodes.text(entry.rule())))
            .append('\n');
        String reason = entry.reason();
        if (reason != null) {
          text.append("    reason: ").append(YamlNodes.toLine(YamlNodes.text(reason))).append('\n');
        }
      }
    }
    if (guarded != null) {
      String resources = YamlNodes.toLine(YamlNodes.texts(guarded.resources()));
      String options = YamlNodes.toLine(YamlNodes.texts(guarded.options()));
      String selection = "{resources: %s, options: %s}".formatted(resources, options);
      text.append("\n# While a rule fails, services are neither started nor promoted.\n")
          .append(FAIL_CLOSED + ": ")
          .append(guarded.equals(GuardedResources.ALL) ? "true" : selection)
          .append('\n');
    }
    return text.toString();
  }

  /** Returns whether the text of a manifest says {@code fail-closed: false}. */
  static boolean declinesToFailClosed(String text) {
    try {
      return YamlTreeReader.parse(text, new ProblemCollector(FILE_NAME))
              instanceof YamlNode.Mapping manifest
          && "false".equals(YamlNodes.getText(manifest, FAIL_CLOSED));
    } catch (InputException invalid) {
      return false;
    }
  }

  /** Creates a problem at an entry. */
  public RuleProblem problemAt(Entry entry, String expected, @Nullable String suggestion) {
    TextPosition position = entry.position();
    return new RuleProblem(
        displayPath, position.line(), position.column(), null, entry.rule(), expected, suggestion);
  }

  private static @Nullable GuardedResources readGuarded(
      MapReader manifest, ProblemCollector problems) {
    YamlNode value = manifest.node(FAIL_CLOSED);
    if (value == null || value instanceof YamlNode.Scalar) {
      boolean isOpen =
          !manifest.hasKey(FAIL_CLOSED)
              || "false".equals(manifest.oneOf(FAIL_CLOSED, List.of("true", "false")));
      return isOpen ? null : GuardedResources.ALL;
    }
    MapReader map =
        MapReader.open(value, "`fail-closed`", List.of("resources", "options"), problems);
    return new GuardedResources(
        map.texts("resources").stream().map(YamlNode.Scalar::value).toList(),
        map.texts("options").stream().map(YamlNode.Scalar::value).toList());
  }

  private static void readEntries(
      MapReader manifest, List<Entry> entries, ProblemCollector problems) {
    for (Change change : Change.values()) {
      for (YamlNode item : YamlNodes.items(manifest.node(change.key()))) {
        readEntry(change, item, problems).ifPresent(entries::add);
      }
    }
  }

  private static Optional<Entry> readEntry(
      Change change, YamlNode item, ProblemCollector problems) {
    if (item instanceof YamlNode.Scalar name) {
      return name.isMissing()
          ? Optional.empty()
          : Optional.of(new Entry(change, name.value().strip(), null, name.position()));
    }
    MapReader map = MapReader.open(item, "an entry", List.of("rule", "reason"), problems);
    int knownProblems = problems.problems().size();
    String name = map.requiredText("rule").strip();
    return problems.problems().size() > knownProblems
        ? Optional.empty()
        : Optional.of(new Entry(change, name, map.text("reason"), map.valuePosition("rule")));
  }

  private static List<RuleProblem> toRuleProblems(List<InputProblem> problems) {
    return problems.stream()
        .map(problem ->
            new RuleProblem(
                problem.source(),
                problem.line(),
                problem.column(),
                null,
                problem.found(),
                problem.expected(),
                problem.suggestion()))
        .toList();
  }
}
