package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes a whole copy of the rules of release 0.4.0 or earlier. Such a copy has retired rules,
 * and lacks rules on which the scheduler now relies. The result is never stored, so members of
 * those releases can still use the copy.
 */
public final class EarlierCopy {
  /** The built-in rules that are added to a copy, by their names or by those of their files. */
  private static final Set<String> SUPPLIED =
      RuleResources.read("supplied-rules.txt")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .collect(Collectors.toUnmodifiableSet());

  /** The name of an added rule. Finding it saves reading the rules of a later copy. */
  private static final String LATER_RULE =
      "\"An unexpected result that is not a success is a failure, however old it is\"";

  /** The last release whose rules lack the supplied ones. */
  private static final String LAST_INCOMPLETE_RELEASE = "0.4.0";

  private EarlierCopy() {}

  /**
   * Adds today's rules to an earlier copy, in place of the unedited ones that did their work. If
   * the user has edited or deleted such a rule, its successors are left out. Other rules are
   * returned as they are. A copy of any release gets the translations of the retired facts that it
   * names.
   */
  public static RuleFolder complete(RuleFolder copy, Supplier<RuleFolder> builtInRules) {
    if (copy.files().stream().anyMatch(RetiredRules::isAdded)) {
      return copy;
    }
    RuleFolder completed = withSuppliedRules(copy, builtInRules);
    if (!completed.hasAllStages()) {
      return completed;
    }
    List<RuleFile> aliases = RetiredRules.aliasesFor(completed.files());
    return aliases.isEmpty() ? completed : join(copy, completed.files(), aliases);
  }

  private static RuleFolder withSuppliedRules(RuleFolder copy, Supplier<RuleFolder> builtInRules) {
    if (copy.files().stream().anyMatch(file -> file.text().contains(LATER_RULE))) {
      return copy;
    }
    List<RuleDescription> rules = RuleCatalogue.of(copy).rules();
    if (!copy.hasAllStages() && currentNames(rules).stream().noneMatch(RetiredRules::contains)) {
      return copy;
    }
    RuleFolder builtIn = builtInRules.get();
    List<RuleDescription> today = RuleCatalogue.of(builtIn).rules();
    ReleaseHistory history = ReleaseHistory.endingWith(today);
    Release origin = history.findOrigin(rules);
    if (history.after(LAST_INCOMPLETE_RELEASE).contains(origin)
        || currentNames(rules).stream().noneMatch(origin.fingerprints()::containsKey)) {
      return copy;
    }
    List<RuleDescription> supplied = today.stream().filter(EarlierCopy::isSupplied).toList();
    Set<String> added = new HashSet<>(currentNames(supplied));
    List<RuleDescription> givingWay =
        rules.stream()
            .filter(
                rule ->
                    RetiredRules.contains(rule.currentName()) || added.contains(rule.currentName()))
            .filter(rule -> history.releases().stream().anyMatch(each -> each.contains(rule)))
            .toList();
    Set<String> kept = new HashSet<>(origin.fingerprints().keySet());
    kept.addAll(currentNames(rules));
    kept.removeAll(currentNames(givingWay));
    added.removeAll(kept);
    kept.forEach(name -> RetiredRules.ownSuccessorsOf(name).forEach(added::remove));

    Set<String> dropped = givingWay.stream().map(RuleDescription::name).collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    copy.files().forEach(file -> files.add(RuleCatalogue.withoutRules(file, dropped::contains)));
    Set<String> suppliedFiles =
        supplied.stream().map(RuleDescription::file).collect(Collectors.toSet());
    builtIn.files().stream()
        .filter(file -> suppliedFiles.contains(file.name()))
        .map(file -> RuleCatalogue.withoutRules(file, name -> !added.contains(name)))
        .forEach(file -> files.add(RetiredRules.asAdded(file)));
    return join(copy, files, RetiredRules.remaindersOf(kept));
  }

  private static boolean isSupplied(RuleDescription builtIn) {
    return SUPPLIED.contains(builtIn.file()) || SUPPLIED.contains(builtIn.name());
  }

  private static RuleFolder join(RuleFolder copy, List<RuleFile> files, List<RuleFile> more) {
    return new RuleFolder(
        copy.path(),
        Stream.concat(files.stream(), more.stream()).sorted(RuleFile.BY_STAGE).toList());
  }

  private static Set<String> currentNames(List<RuleDescription> rules) {
    return rules.stream().map(RuleDescription::currentName).collect(Collectors.toSet());
  }
}
