package dev.drover.rules.source;

import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Knows the built-in rules that keep a service from running twice, or where it must not. A comment
 * behind the name marks each: {@code // safety}.
 */
public final class SafetyRules {
  private static final Pattern MARKER = Pattern.compile("rule \"[^\"\\n]*\" // safety\\n");

  private final List<RuleDescription> builtIn;

  public SafetyRules(RuleFolder builtIn) {
    this.builtIn = RuleCatalogue.of(builtIn).rules();
  }

  /** Returns whether a built-in rule is a safety rule. */
  public static boolean isMarked(RuleDescription rule) {
    return MARKER.matcher(rule.text()).lookingAt();
  }

  /** Returns the entries of a manifest that disable or replace a safety rule. */
  public List<PolicyManifest.Entry> findEntries(PolicyManifest manifest) {
    List<String> names =
        builtIn.stream().filter(SafetyRules::isMarked).map(RuleDescription::name).toList();
    return manifest.entries().stream().filter(entry -> names.contains(entry.rule())).toList();
  }

  /** Returns a warning for each safety rule that a manifest disables or replaces. */
  public List<String> describeRisks(PolicyManifest manifest) {
    return findEntries(manifest).stream()
        .map(entry ->
            "%s:%d: the safety rule `%s` is %s%nhint: to use the built-in rule, remove this entry%s"
                .formatted(
                    manifest.displayPath(),
                    entry.position().line(),
                    entry.rule(),
                    entry.change() == Change.DISABLE
                        ? "disabled, so a service may run twice"
                        : "replaced, so its corrections do not reach this policy",
                    entry.change() == Change.DISABLE ? "" : " and your rule"))
        .toList();
  }
}
