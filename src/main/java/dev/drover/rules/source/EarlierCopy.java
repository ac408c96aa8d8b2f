package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Completes a whole copy of the rules of release 0.3.0 or earlier. Such a copy has retired rules
 * about order, and no rules that keep groups and bundles together. The result is never stored, so
 * members of those releases can still use the copy.
 */
public final class EarlierCopy {
  /** Finds the built-in files that are added to a copy. */
  private static final Pattern ADDED_FILE =
      Pattern.compile(
          "4-place/(bundles|groups)\\.drl|5-act/remote-fencing\\.drl"
              + "|6-order/(?!(before-fencing|capacity|fencing|nodes|ready-spares|unfencing)\\.drl).*");

  /** The name of an added rule. Finding it saves reading the rules of a later copy. */
  private static final String LATER_RULE =
      "\"A resource migrates live if nothing else interrupts it\"";

  private EarlierCopy() {}

  /**
   * Adds today's rules to an earlier copy, in place of the unedited ones that did their work. If
   * the user has edited or deleted such a rule, its successors are left out. Other rules are
   * returned as they are.
   */
  public static RuleFolder complete(RuleFolder copy, Supplier<RuleFolder> builtInRules) {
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
    if (history.after(origin.version()).isEmpty()
        || currentNames(rules).stream().noneMatch(origin.fingerprints()::containsKey)
        || rules.stream().anyMatch(RetiredRules::isAdded)) {
      return copy;
    }
    Set<String> added =
        currentNames(
            today.stream().filter(rule -> ADDED_FILE.matcher(rule.file()).matches()).toList());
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
    Set<String> leftOut = new HashSet<>(kept);
    kept.forEach(name -> leftOut.addAll(RetiredRules.ownSuccessorsOf(name)));

    Set<String> dropped = givingWay.stream().map(RuleDescription::name).collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    copy.files().forEach(file -> files.add(RuleCatalogue.withoutRules(file, dropped::contains)));
    builtIn.files().stream()
        .filter(file -> ADDED_FILE.matcher(file.name()).matches())
        .forEach(
            file ->
                files.add(
                    RetiredRules.asAdded(RuleCatalogue.withoutRules(file, leftOut::contains))));
    files.addAll(RetiredRules.aliasesFor(files));
    files.addAll(RetiredRules.remaindersOf(kept));
    files.sort(RuleFile.BY_STAGE);
    return new RuleFolder(copy.path(), List.copyOf(files));
  }

  private static Set<String> currentNames(List<RuleDescription> rules) {
    return rules.stream().map(RuleDescription::currentName).collect(Collectors.toSet());
  }
}
