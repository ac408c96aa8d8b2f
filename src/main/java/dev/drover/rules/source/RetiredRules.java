package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Knows the rules about actions and their order that releases up to 0.3.0 had, and lets today's
 * rules take their place in a whole copy.
 */
public final class RetiredRules {
  /** Lists each retired rule on a line, followed by the rules that do nothing but its work. */
  private static final String RESOURCE = "/dev/drover/rules/retired-rules.tsv";

  /** Begins the names of added files, because the copy may have others with the same path. */
  private static final String FILE_PREFIX = "built-in/";

  /** Finds the built-in files that an earlier copy lacks. */
  private static final Pattern NEW_FILE =
      Pattern.compile(
          "5-act/connections\\.drl|6-order/(?!(capacity|fencing|nodes|unfencing)\\.drl).*");

  private static final Map<String, List<String>> SUCCESSORS = read();

  private RetiredRules() {}

  /** Returns the rules that do the work of a retired rule; empty if the rule is not retired. */
  public static Optional<List<String>> successorsOf(String currentName) {
    return Optional.ofNullable(SUCCESSORS.get(currentName));
  }

  /** Returns whether a rule of a copy is one that {@link #replaceIn} has added. */
  public static boolean isAdded(RuleDescription rule) {
    return rule.file().startsWith(FILE_PREFIX);
  }

  /** Returns whether a built-in rule is one that {@link #replaceIn} adds. */
  public static boolean isNew(RuleDescription builtIn) {
    return NEW_FILE.matcher(builtIn.file()).matches();
  }

  /**
   * Replaces the unedited retired rules of a whole copy. If the user has edited or deleted one, its
   * successors are left out. Other copies are returned as they are.
   */
  public static RuleFolder replaceIn(RuleFolder copy, Supplier<RuleFolder> builtInRules) {
    if (copy.files().stream().anyMatch(file -> file.text().contains("new Interrupted("))) {
      return copy;
    }
    List<RuleDescription> rules = RuleCatalogue.of(copy).rules();
    Set<String> names =
        rules.stream().map(RuleDescription::currentName).collect(Collectors.toSet());
    if (Collections.disjoint(names, SUCCESSORS.keySet())) {
      return copy;
    }
    RuleFolder builtIn = builtInRules.get();
    ReleaseHistory history = ReleaseHistory.endingWith(RuleCatalogue.of(builtIn).rules());
    Predicate<RuleDescription> givesWay =
        rule ->
            SUCCESSORS.containsKey(rule.currentName())
                && history.releases().stream().anyMatch(release -> release.contains(rule));
    Set<String> changed = new HashSet<>(history.findOrigin(rules).fingerprints().keySet());
    rules.stream().filter(givesWay).forEach(rule -> changed.remove(rule.currentName()));
    Set<String> leftOut = new HashSet<>(names);
    leftOut.addAll(changed);
    changed.forEach(name -> leftOut.addAll(SUCCESSORS.getOrDefault(name, List.of())));

    Set<String> dropped =
        rules.stream().filter(givesWay).map(RuleDescription::name).collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    copy.files().forEach(file -> files.add(file.withoutRules(dropped::contains)));
    for (RuleFile file : builtIn.files()) {
      if (NEW_FILE.matcher(file.name()).matches()) {
        files.add(
            new RuleFile(
                file.stage(),
                FILE_PREFIX + file.name(),
                file.displayPath(),
                file.withoutRules(leftOut::contains).text()));
      }
    }
    files.sort(RuleFile.BY_STAGE);
    return new RuleFolder(copy.path(), List.copyOf(files));
  }

  private static Map<String, List<String>> read() {
    try (InputStream table =
        Objects.requireNonNull(RetiredRules.class.getResourceAsStream(RESOURCE))) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> List.of(line.split("\t", -1)))
          .collect(
              Collectors.toUnmodifiableMap(row -> row.get(0), row -> row.subList(1, row.size())));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
