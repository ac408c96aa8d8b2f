package dev.drover.rules.upgrade;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.DependencyType.Effect;
import dev.drover.model.fact.InstanceCriterion;
import dev.drover.rules.compiler.CurrentFactNames;
import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleNotice;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the author of rules for an earlier release what to write today. */
public final class CompatibilityNotices {
  private static final Pattern ALIAS =
      Pattern.compile(
          "\\b((DependencyType|InstanceCriterion)\\s*\\.\\s*[A-Z_]+|RemoteConnectionState(?=\\s*\\())\\b");

  private CompatibilityNotices() {}

  /** Returns a message for each alias that a file uses, and for each shadowed fact. */
  public static List<RuleNotice> find(RuleFolder rules) {
    List<RuleNotice> notices = new ArrayList<>(ShadowedFacts.describe(rules));
    for (RuleFile file : rules.files()) {
      if (RetiredRules.isAdded(file)) {
        continue;
      }
      RuleSourceText source = new RuleSourceText(CurrentFactNames.applyToTypes(file).text());
      Map<String, String> hints = hintsByAlias();
      Matcher found = ALIAS.matcher(source.code());
      while (found.find()) {
        String alias = found.group().replaceAll("\\s", "");
        String hint = hints.remove(alias);
        if (hint != null) {
          notices.add(
              new RuleNotice(
                  file.displayPath(),
                  source.line(found.start()),
                  "`%s` is an alias for rules of earlier releases%nhint: %s"
                      .formatted(alias, hint)));
        }
      }
    }
    return notices;
  }

  /** Returns a message for each entry that names a retired rule whose work is still done. */
  public static List<String> describe(PolicyManifest manifest) {
    List<String> notices = new ArrayList<>();
    for (PolicyManifest.Entry entry : manifest.entries()) {
      String name = entry.currentName();
      List<String> shared = RetiredRules.sharedSuccessorsOf(name);
      String place = manifest.displayPath() + ":" + entry.position().line();
      if (!shared.isEmpty()) {
        notices.add(
            "%s: `%s` is retired, and rules with a wider scope still do its work: `%s`%nhint: to change those, list them in the manifest"
                .formatted(place, entry.rule(), String.join("`, `", shared)));
      } else if (RetiredRules.contains(name) && RetiredRules.ownSuccessorsOf(name).isEmpty()) {
        notices.add(
            "%s: `%s` is retired, and no rule can switch off its effect%nhint: remove this entry when all members are upgraded"
                .formatted(place, entry.rule()));
      }
    }
    return notices;
  }

  private static Map<String, String> hintsByAlias() {
    Map<String, String> hints = new HashMap<>();
    for (DependencyType type : DependencyType.values()) {
      String order =
          type.effects().contains(Effect.MANDATORY) ? "Precedes.always" : "Precedes.ifPossible";
      hints.put(
          "DependencyType." + type,
          Stream.concat(
                  Stream.of("`" + order + "`"),
                  type.effects().stream().sorted().map(CompatibilityNotices::newForm))
              .collect(Collectors.joining("", "conclude ", "")));
    }
    Map.of(
            InstanceCriterion.NOT_BANNED_FROM_CURRENT_NODE,
            "use `InstanceCriterion.ON_ALLOWED_NODE`",
            InstanceCriterion.ACTIVE_ON_FEWER_NODES,
            "use `InstanceCriterion.NOT_FAILED`, which also puts a failed instance last",
            InstanceCriterion.COLOCATION_SCORE,
            "remove it; the scores of colocated resources always count")
        .forEach((criterion, hint) -> hints.put("InstanceCriterion." + criterion, hint));
    hints.put(
        "RemoteConnectionState",
        "use `CutOff` for the state `FAILED`, and `ConnectionOrder` for the others");
    return hints;
  }

  private static String newForm(Effect effect) {
    return switch (effect) {
      case MANDATORY -> "";
      case ON_SAME_NODE -> " with `within(\"#uname\")`";
      case HELD_STOP_PREVENTS -> ", or `Precedes.always` to wait for a blocked stop";
      case NEED_TO_TAKE, BLOCKED_START_PREVENTS -> ", and `DependsOn.toTake`";
      case NEED_TO_KEEP -> ", and `DependsOn.toKeep`";
      case NO_NEED -> ", and `RunsWithout`";
      case RESTARTS_NEXT -> ", and `RestartsWith`";
      case RESTARTS_FIRST -> ", and `RestartsWith` for the first resource";
      case ADDS_NEXT_STOP, ADDS_FIRST_STOP -> ", and `RestartDue` to add a stop";
      case FIRST_NOT_LIVE, NEXT_NOT_LIVE -> ", and `Interrupted` to prevent a live migration";
      case DEFERS_FIRST -> ", and `RoleBlocked` to defer the first resource";
    };
  }
}
