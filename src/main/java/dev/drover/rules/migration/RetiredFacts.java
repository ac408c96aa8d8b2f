package dev.drover.rules.migration;

import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.migration.fact.CollectiveTaskOrder;
import dev.drover.rules.migration.fact.DependencyType;
import dev.drover.rules.migration.fact.MarksFreedCapacity;
import dev.drover.rules.migration.fact.MemberTaskWithinCollective;
import dev.drover.rules.migration.fact.OrderPairDependency;
import dev.drover.rules.migration.fact.RemoteActionOrder;
import dev.drover.rules.migration.fact.RemoteConnectionState;
import dev.drover.rules.migration.fact.RequiresNothing;
import dev.drover.rules.migration.fact.StartStopOrder;
import dev.drover.rules.migration.fact.TaskOrder;
import dev.drover.rules.migration.fact.TaskOrderInSamePlace;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleResources;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps rules working that name a fact which only earlier releases had. They get a bridge: a rule
 * file that imports the fact for all files, and concludes today's facts from it.
 */
final class RetiredFacts {
  private static final String PACKAGE = TaskOrder.class.getPackageName() + ".";
  private static final String FORMER_PACKAGE =
      "dev\\s*\\.\\s*drover\\s*\\.\\s*model\\s*\\.\\s*fact\\s*\\.\\s*";

  /**
   * Describes the files that some retired facts need.
   *
   * @param successors what new rules use instead; it completes "expected …"
   */
  private record Bridge(List<Class<?>> facts, List<String> files, String successors) {}

  private static final List<Bridge> BRIDGES =
      List.of(
          new Bridge(
              List.of(
                  DependencyType.class,
                  OrderPairDependency.class,
                  RemoteActionOrder.class,
                  StartStopOrder.class,
                  TaskOrder.class,
                  TaskOrderInSamePlace.class),
              List.of("6-order/retired-orders.drl"),
              "its successors `Precedes`, `DependsOn`, `RestartsWith` and `ConnectionOrder`"),
          new Bridge(
              List.of(RemoteConnectionState.class),
              List.of(
                  "5-act/retired-connection-states.drl", "6-order/retired-connection-states.drl"),
              "its successors `CutOff` and `ConnectionOrder`"),
          new Bridge(
              List.of(
                  CollectiveTaskOrder.class,
                  MarksFreedCapacity.class,
                  MemberTaskWithinCollective.class,
                  RequiresNothing.class),
              List.of("1-assess/retired-facts.drl"),
              "no such fact, because it is retired and has no effect"));

  private RetiredFacts() {}

  /** Returns all retired facts, and the types of their fields. */
  static List<Class<?>> types() {
    List<Class<?>> types = new ArrayList<>();
    for (Bridge bridge : BRIDGES) {
      types.addAll(bridge.facts());
      bridge.facts().forEach(fact -> types.addAll(List.of(fact.getClasses())));
    }
    return types;
  }

  /** Returns whether a bridge has a rule of this name. */
  static boolean isBridgeRule(String name) {
    return BRIDGES.stream()
        .flatMap(bridge -> bridge.files().stream())
        .anyMatch(path -> readBridge(path).contains("rule \"" + name + "\""));
  }

  private static String readBridge(String path) {
    return RuleResources.read("migration/bridges/" + path);
  }

  /** Adds the bridges that some files need and lack. The facts must have their last names. */
  static void bridge(UserFiles files, List<RuleEdit> edits) {
    for (Bridge bridge : BRIDGES) {
      RuleFolder rules = files.rules();
      Set<String> declared = ShadowedFacts.findDeclaredNames(rules);
      String names =
          bridge.facts().stream()
              .map(Class::getSimpleName)
              .filter(name -> !declared.contains(name))
              .collect(Collectors.joining("|"));
      if (names.isEmpty()) {
        continue;
      }
      if (findFirst(rules, Pattern.quote(PACKAGE) + "(" + names + ")\\b").isEmpty()) {
        findFirst(rules, "(?<![\\w$])(" + names + ")\\b")
            .ifPresent(use -> edits.add(addFiles(bridge, use, files)));
      }
      Pattern qualified = Pattern.compile(FORMER_PACKAGE + "(?=(" + names + ")\\b)");
      rules.files().forEach(file -> files.update(requalify(file, qualified, edits)));
    }
  }

  private record Use(String file, int line, int column, String fact) {}

  private static Optional<Use> findFirst(RuleFolder rules, String regex) {
    Pattern pattern = Pattern.compile(regex);
    return rules.files().stream().flatMap(file -> findUses(file, pattern)).findFirst();
  }

  private static Stream<Use> findUses(RuleFile file, Pattern fact) {
    RuleSourceText source = new RuleSourceText(file.text());
    return fact.matcher(source.code())
        .results()
        .map(found ->
            new Use(
                file.name(),
                source.line(found.start()),
                source.column(found.start()),
                found.group(1)));
  }

  private static RuleEdit addFiles(Bridge bridge, Use use, UserFiles files) {
    List<String> added = new ArrayList<>();
    for (String path : bridge.files()) {
      added.add(files.add(path, readBridge(path)));
    }
    String change =
        "added `%s` for the retired fact `%s`".formatted(String.join("` and `", added), use.fact());
    return new RuleEdit(
        use.file(), use.line(), use.column(), use.fact(), bridge.successors(), change);
  }

  /** Corrects the package in imports and other qualified names. */
  private static RuleFile requalify(RuleFile file, Pattern qualified, List<RuleEdit> edits) {
    TextEdits replacements = new TextEdits(file);
    for (MatchResult found : qualified.matcher(replacements.code()).results().toList()) {
      String fact = found.group(1);
      replacements.add(found.start(), found.group() + fact, PACKAGE + fact);
    }
    return replacements.apply(edits);
  }
}
