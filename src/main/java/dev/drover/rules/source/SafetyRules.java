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
  private static final String DISABLED =
      "disabled, so a service may run twice\nhint: to use the built-in rule, remove this entry";
  private static final String REPLACED =
      "replaced without a reason\nhint: make sure that no service can run twice with your rule, and then write the entry as `{rule: \"NAME\", reason: \"TEXT\"}`";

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

  /** Returns a warning for each safety rule that is disabled, or replaced without a reason. */
  public List<String> describeRisks(PolicyManifest manifest) {
    return findEntries(manifest).stream()
        .filter(entry -> entry.change() == Change.DISABLE || !entry.hasReason())
        .map(entry ->
            "%s:%d: the safety rule `%s` is %s"
                .formatted(
                    manifest.displayPath(),
                    entry.position().line(),
                    entry.rule(),
                    entry.change() == Change.DISABLE ? DISABLED : REPLACED))
        .toList();
  }
}
