package dev.drover.verification;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.SubjectKind;
import dev.drover.model.fact.ValueParser;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An operator accepts the findings of a check.
 *
 * @param subjects the resources or nodes whose findings are accepted; empty for all findings
 * @param ownerKind what the suppression is set on
 * @param owner the name of that resource or node; empty for the cluster and the command line
 */
public record Suppression(
    String check, Set<String> subjects, String reason, SubjectKind ownerKind, String owner) {
  /** Begins the name of the option or attribute. */
  public static final String PREFIX = "x-suppress-";

  private static final Pattern ARGUMENT =
      Pattern.compile("([^:=]+)(?::([^=]+))?=(.*)", Pattern.DOTALL);

  /**
   * Reads {@code CHECK[:SUBJECT]=REASON}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Suppression parse(String text) {
    Matcher parts = ARGUMENT.matcher(text);
    if (!parts.matches() || !isReason(parts.group(3))) {
      throw new IllegalArgumentException(
          "found `%s`, expected CHECK=REASON or CHECK:SUBJECT=REASON%nhint: give a reason, as in `--suppress 'no-monitor:backup=it exits when it is done'`"
              .formatted(text));
    }
    String subject = parts.group(2);
    Set<String> subjects = subject == null ? Set.of() : Set.of(subject);
    return new Suppression(parts.group(1), subjects, parts.group(3), SubjectKind.CLUSTER, "");
  }

  /** Returns the suppressions in a configuration whose conditions hold at a time. */
  static List<Suppression> allOf(Configuration configuration, Instant now) {
    List<Suppression> all =
        new ArrayList<>(read(configuration.options(), now, SubjectKind.CLUSTER, "", Set.of()));
    all.addAll(read(configuration.resourceDefaults(), now, SubjectKind.CLUSTER, "", Set.of()));
    for (NodeConfig node : configuration.nodes()) {
      all.addAll(read(node.attributes(), now, SubjectKind.NODE, node.name(), Set.of(node.name())));
    }
    for (ResourceConfig resource : configuration.allResources().toList()) {
      Set<String> parts =
          resource.selfAndDescendants().map(ResourceConfig::id).collect(Collectors.toSet());
      all.addAll(read(resource.meta(), now, SubjectKind.RESOURCE, resource.id(), parts));
    }
    return all;
  }

  private static List<Suppression> read(
      List<SettingSet> sets, Instant now, SubjectKind kind, String owner, Set<String> subjects) {
    List<Suppression> found = new ArrayList<>();
    for (var setting : SettingResolver.resolve(sets, ConditionContext.atTime(now)).entrySet()) {
      if (setting.getKey().startsWith(PREFIX)) {
        String check = setting.getKey().substring(PREFIX.length());
        found.add(new Suppression(check, subjects, setting.getValue(), kind, owner));
      }
    }
    return found;
  }

  private static boolean isReason(String text) {
    return !text.isBlank() && ValueParser.parseBoolean(text).isEmpty();
  }

  boolean hasReason() {
    return isReason(reason);
  }

  boolean covers(Finding finding) {
    return covers(finding.check(), finding.subject());
  }

  boolean covers(String id, String subject) {
    return hasReason() && check.equals(id) && (subjects.isEmpty() || subjects.contains(subject));
  }

  /** Returns a finding about this suppression itself. */
  Finding toFinding(String id, String problem, String consequence, String remedy) {
    String text = "the suppression of `%s` %s".formatted(check, problem);
    return Finding.of(id, ownerKind, owner, text, consequence)
        .withRemedy(remedy)
        .atOption(PREFIX + check);
  }
}
