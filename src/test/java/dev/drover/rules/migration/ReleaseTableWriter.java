package dev.drover.rules.migration;

import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the tables of released rules; {@code src/test/releases/fingerprint-rules} runs it. */
public final class ReleaseTableWriter {
  /** For each released rule that is no longer built in, the rule that took over its work. */
  private static final Map<String, String> SUCCESSORS =
      Map.of(
          "A promotable clone has promoted-max promoted instances, promoted-node-max of them on a node",
          "A clone's instance limits follow from its options and its agents",
          "A group's members need not share a node where its collocated option is off",
          "The members of a group share a node unless its collocated option is off",
          "A start under way counts as active",
          "A resource that is starting counts as active, and its earlier failures as recovered",
          "A promotion under way counts as promoted",
          "A resource that is being promoted counts as promoted, and its earlier failures as recovered");

  private ReleaseTableWriter() {}

  /**
   * Writes {@code released-rules.tsv} and {@code released-clauses.tsv}.
   *
   * @param arguments the directory for the tables, and then the rules of each release, oldest
   *     first, in directories named after the version
   */
  public static void main(String[] arguments) throws IOException {
    Path target = Path.of(arguments[0]);
    List<Path> releases = Stream.of(arguments).skip(1).map(Path::of).toList();
    Map<String, String> clauses = new TreeMap<>();
    Map<String, Map<Path, Set<String>>> rows = new TreeMap<>();
    for (Path release : releases) {
      RuleFolder rules = RuleFolder.readFiles(release);
      FactRenamer renamer = new FactRenamer(FormerFactNames.all(), rules);
      RuleFolder renamed =
          new RuleFolder(release, rules.files().stream().map(renamer::rename).toList());
      for (RuleFolder variant : List.of(rules, renamed)) {
        for (RuleDescription rule : RuleCatalogue.of(variant).rules()) {
          rows.computeIfAbsent(FormerRuleNames.currentName(rule), name -> new TreeMap<>())
              .computeIfAbsent(release, path -> new LinkedHashSet<>())
              .add(RuleFingerprint.of(rule));
        }
      }
      for (RuleDescription rule : RuleCatalogue.of(renamed).rules()) {
        clauses.put(RuleFingerprint.of(rule), String.join(" ", RuleVersion.clausesOf(rule)));
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        row("rule", "successor", releases.stream().map(path -> path.getFileName().toString())));
    rows.forEach((name, fingerprints) ->
        lines.add(
            row(
                name,
                SUCCESSORS.getOrDefault(name, ""),
                releases.stream()
                    .map(each -> String.join(",", fingerprints.getOrDefault(each, Set.of()))))));
    Files.write(target.resolve("released-rules.tsv"), lines);
    Files.write(
        target.resolve("released-clauses.tsv"),
        clauses.entrySet().stream().map(each -> each.getKey() + "\t" + each.getValue()).toList());
  }

  private static String row(String name, String successor, Stream<String> releases) {
    return name + "\t" + successor + "\t" + releases.collect(Collectors.joining("\t"));
  }
}
