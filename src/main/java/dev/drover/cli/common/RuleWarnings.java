package dev.drover.cli.common;

import dev.drover.format.DaemonThreads;
import dev.drover.format.SpellingSuggestion;
import dev.drover.loading.BackgroundRules;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.check.LikelyMistakes;
import dev.drover.rules.compiler.RuleLiterals;
import dev.drover.rules.compiler.RuleLiterals.ClusterNames;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.facts.DecisionInput;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Warns of rules that compile, but are probably wrong. */
public final class RuleWarnings {
  private RuleWarnings() {}

  /** Prints a warning for each such rule in a directory, and returns their number. */
  public static int print(Path folder, PrintWriter err) {
    List<String> warnings = find(folder);
    warnings.forEach(warning -> Diagnostics.warning(err, warning));
    return warnings.size();
  }

  /**
   * Starts the search of {@link #print} on another thread.
   *
   * @return waits for the warnings and prints them, or throws what the search has thrown
   */
  public static Runnable findInBackground(Path folder, PrintWriter err) {
    FutureTask<List<String>> search = new FutureTask<>(() -> find(folder));
    DaemonThreads.start("rule warnings", search);
    return () ->
        BackgroundRules.waitFor(search).forEach(warning -> Diagnostics.warning(err, warning));
  }

  /** Returns the warnings that {@link #print} prints. */
  public static List<String> find(Path folder) {
    return LikelyMistakes.find(folder, Map.of()).describe();
  }

  /**
   * Warns of a directory that has only some stages, and is probably a policy without its manifest.
   */
  public static void printIfManifestIsMissing(Path folder, PrintWriter err) {
    if (Files.isDirectory(folder)
        && !Policy.isAt(folder)
        && !StageNames.ALL.stream().map(folder::resolve).allMatch(Files::isDirectory)) {
      Diagnostics.warning(
          err,
          "`%s` has no `%s`, so its rules take the place of all built-in rules%nhint: to add them to the built-in rules, create an empty file `%s`"
              .formatted(
                  folder, PolicyManifest.FILE_NAME, folder.resolve(PolicyManifest.FILE_NAME)));
    }
  }

  /** Warns of each name in the rules that none of the clusters has, and returns their number. */
  public static int printUnknownNames(Path folder, List<ClusterState> clusters, PrintWriter err) {
    List<String> warnings = findUnknownNames(folder, clusters);
    warnings.forEach(warning -> Diagnostics.warning(err, warning));
    return warnings.size();
  }

  /** Returns the warnings that {@link #printUnknownNames} prints. */
  public static List<String> findUnknownNames(Path folder, List<ClusterState> clusters) {
    ClusterNames names = findNames(clusters);
    List<RuleProblem> problems =
        new ArrayList<>(new RuleLiterals(RuleFolder.readFiles(folder)).findUnknown(names));
    Path manifest = folder.resolve(PolicyManifest.FILE_NAME);
    for (String name :
        PolicyManifest.read(manifest)
            .map(PolicyManifest::guarded)
            .map(GuardedResources::resources)
            .orElse(List.of())) {
      if (!names.resources().contains(name)) {
        String hint = SpellingSuggestion.hint(name, names.resources());
        problems.add(RuleProblem.of(manifest.toString(), name, "a resource of the cluster", hint));
      }
    }
    problems.addAll(findUnknownGuardedOptions(folder, clusters));
    return problems.stream().map(RuleProblem::toString).toList();
  }

  /**
   * An option that neither a rule nor a resource names is probably misspelt, and guards nothing.
   */
  private static List<RuleProblem> findUnknownGuardedOptions(
      Path folder, List<ClusterState> clusters) {
    Path manifest = folder.resolve(PolicyManifest.FILE_NAME);
    List<String> options =
        new ArrayList<>(
            PolicyManifest.read(manifest)
                .map(PolicyManifest::guarded)
                .map(GuardedResources::options)
                .orElse(List.of()));
    for (var file : RuleFolder.readFiles(folder).files()) {
      options.removeIf(option -> file.text().contains('"' + option + '"'));
    }
    clusters.stream()
        .flatMap(cluster -> cluster.configuration().resources().stream())
        .flatMap(RuleWarnings::optionsIn)
        .forEach(options::remove);
    String expected = "an option that a rule reads or a resource has";
    return options.stream()
        .map(option -> RuleProblem.of(manifest.toString(), option, expected, null))
        .toList();
  }

  private static Stream<String> optionsIn(ResourceConfig resource) {
    return Stream.concat(
        SettingSet.combine(resource.meta()).keySet().stream(),
        resource.members().stream().flatMap(RuleWarnings::optionsIn));
  }

  /** Includes the resources and nodes that bundles and guests imply. */
  private static ClusterNames findNames(List<ClusterState> clusters) {
    ClusterNames names =
        new ClusterNames(
            new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new TreeMap<>());
    Set<String> uncloned = new HashSet<>();
    for (ClusterState cluster : clusters.stream().distinct().toList()) {
      DecisionInput input =
          new DecisionInput(cluster, Instant.now(), DefaultScheduler.optionDefaults());
      Map<String, String> clones = findClonesByMember(input);
      names.clonesByMember().putAll(clones);
      for (ResourceConfig resource : input.allDefinitions().toList()) {
        names.resources().add(resource.id());
        if (resource.kind() == ResourceKind.PRIMITIVE) {
          names.primitives().add(resource.id());
        }
        if (!clones.containsKey(resource.id())) {
          uncloned.add(resource.id());
        }
      }
      input.nodes().entries().forEach(node -> names.nodeIds().add(node.id()));
      input.nodes().entries().forEach(node -> names.nodeNames().add(node.name()));
    }
    names.clonesByMember().keySet().removeAll(uncloned);
    return names;
  }

  /** The resource in a bundle is inside of an implied clone. */
  private static Map<String, String> findClonesByMember(DecisionInput input) {
    Map<String, String> clones = new HashMap<>();
    for (ResourceConfig resource : input.allDefinitions().toList()) {
      if (resource.kind() == ResourceKind.CLONE) {
        resource.members().stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .forEach(member -> clones.put(member.id(), resource.id()));
      }
    }
    return clones;
  }
}
