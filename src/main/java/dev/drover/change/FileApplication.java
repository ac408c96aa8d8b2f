package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Target;
import dev.drover.change.ConfigurationCheckpoints.Checkpoint;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileComparison.Difference;
import dev.drover.format.yaml.ClusterFileMerger;
import dev.drover.format.yaml.ClusterFileMerger.MergeResult;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultOrderActions;
import dev.drover.model.config.SettingSet;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies a whole file to a running cluster, without overwriting what others have changed since the
 * file was read.
 *
 * @param file its text may have a mark from {@code config show --mark}
 * @param isMerged whether to apply only the changes since that mark
 * @param expectedIndex the index that the configuration must have; null for its current one
 */
public record FileApplication(
    ConfigurationText file, boolean isMerged, @Nullable Long expectedIndex) {
  /**
   * A result whose subjects are the new and changed resources.
   *
   * @param isChanged whether the settings differ, or there was no configuration
   */
  public record Outcome(Result result, boolean isChanged, List<Difference> differences) {}

  /** Previews, judges and stores the file. No resource is exempt from {@link Mode#isSafe}. */
  public Outcome send(ClusterStore store, Mode mode) throws IOException, InputException {
    store.read();
    ShownConfiguration present = store.shown();

    ConfigurationText text = reconcile(present, store);
    boolean isFirst = present.text().isBlank();
    Configuration before = store.configurationIn(present.text());
    Configuration after = store.configurationIn(text.text());
    List<String> notes = new ArrayList<>();
    String name = nameOf(after);
    if (!List.of("", store.cluster(), nameOf(before)).contains(name)) {
      String problem =
          "%s is for the cluster `%s`, but this is `%s`"
              .formatted(file.name(), name, store.cluster());
      if (!isFirst && !store.isForced()) {
        throw new FailedCommandException(
            problem + "\nhint: check the file and `--site`, or use `--force`");
      }
      notes.add("warning: " + problem);
    }
    after.nodes().stream()
        .map(node -> node.name())
        .filter(store::wasRemoved)
        .forEach(node ->
            notes.add(
                "warning: the cluster ignores `%s`, which was removed from it".formatted(node)));
    List<Difference> differences = ShownConfiguration.differences(before, after, store::request);
    OperatorStops stops = store.compareStops(text, List.of());
    List<ConfigurationOverride> removals = stops.removalsOfOpposites();
    // The stored copy of the same text may still have the orders of release 0.7.0.
    boolean isStored =
        expectedIndex == null
            && text.text().equals(present.text())
            && removals.isEmpty()
            && !DefaultOrderActions.areUsedIn(after);
    var preview =
        new PreviewConfiguration(
            store.toFile(text).asWhole(), removals, !mode.isSimulation(), true);
    long index = expectedIndex == null ? present.index() : expectedIndex;
    var application =
        new ApplyConfiguration(preview.file(), index, removals, stops.statedByFiles());
    ConfigurationChange change = new ConfigurationChange(store, mode);
    Target target = new Target(text, Set.of(), notes, ConfigurationChange.Origin.FILE);
    Optional<CommandResponse> undoneStop = store.checkStops(text, List.of());
    Result result;
    if (undoneStop.isPresent()) {
      result = change.rejected(target, undoneStop.get());
    } else {
      result =
          change.carryOut(
              target,
              () -> store.request(preview),
              isStored ? null : () -> store.apply(application));
    }
    Set<String> changed =
        after.resources().stream()
            .filter(resource -> !before.resources().contains(resource))
            .flatMap(resource -> NameCheck.namesWithin(resource).stream())
            .collect(Collectors.toSet());
    if (result.isApplied()) {
      store.keepCheckpoint();
    }
    return new Outcome(
        result.with(changed, text),
        isFirst || !differences.isEmpty() || !removals.isEmpty(),
        differences);
  }

  private static String nameOf(Configuration configuration) {
    return SettingSet.combine(configuration.options()).getOrDefault(Configuration.CLUSTER_NAME, "");
  }

  /** Returns the text to store, which contains the changes of others if they are merged. */
  private ConfigurationText reconcile(ShownConfiguration present, ClusterStore store)
      throws IOException, InputException {
    String name = file.name();
    String text = ShownConfiguration.withoutMark(file.text());
    String mark = ShownConfiguration.markIn(file.text()).orElse(null);
    if (isMerged && mark == null) {
      throw new FailedCommandException(
          name
              + " has no mark, so it cannot be merged\nhint: start from the output of `drover config show --mark`");
    }
    if (mark == null || present.hasSameText(mark) || (store.isForced() && !isMerged)) {
      return new ConfigurationText(name, text);
    }
    Optional<Checkpoint> base = store.checkpoints().find(mark);
    if (!isMerged) {
      List<Difference> changes =
          base.isEmpty() ? List.of() : base.get().read().differences(present, store::request);
      String lines = String.join("\n  ", Difference.lines(changes));
      throw new FailedCommandException(
          "%s was read at the state %s, but the configuration has changed since%s%nhint: use `--merge` to keep these changes and add yours, or `--force` to overwrite them"
              .formatted(name, mark, changes.isEmpty() ? "" : ":\n  " + lines));
    }
    if (base.isEmpty()) {
      throw new FailedCommandException(
          "the state %s is not among the checkpoints on this machine, so %s cannot be merged"
              .formatted(mark, name));
    }
    String own = new ShownConfiguration(0, text).clusterFile();
    MergeResult merged =
        ClusterFileMerger.merge(base.get().read().clusterFile(), own, present.clusterFile());
    if (!merged.conflicts().isEmpty()) {
      throw new FailedCommandException(
          "both %s and others have changed:\n  %s\nNothing was applied"
              .formatted(name, String.join("\n  ", merged.conflicts())));
    }
    return new ConfigurationText("cluster.yaml", merged.text());
  }
}
