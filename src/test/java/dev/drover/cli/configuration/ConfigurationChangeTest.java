package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationStore;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.StopOption;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigurationChangeTest {
  /** Keeps a configuration in memory, and lets other operators change it at the wrong moment. */
  private static final class MemoryStore implements ConfigurationStore {
    private final Deque<String> changesOfOthers = new ArrayDeque<>();
    private final List<ConfigurationOverride> removedOverrides = new ArrayList<>();
    private int missingLeaders;
    private String text = "nodes: [n1]\n";
    private String read = "";
    private List<String> disturbed = List.of();

    /** What would stop if an override was removed. */
    private List<String> disturbedWithoutOverrides = List.of();

    private boolean hasUnknownPreview;

    @Override
    public ConfigurationText read() throws IOException {
      if (missingLeaders-- > 0) {
        throw new IOException("the cluster has no leader");
      }
      read = text;
      return new ConfigurationText("cluster.yaml", text);
    }

    @Override
    public CommandResponse preview(
        ConfigurationText configuration,
        List<ConfigurationOverride> removed,
        boolean isForAdministrators) {
      return hasUnknownPreview
          ? CommandResponse.ok("a text")
          : new ChangePreview(
                  true,
                  removed.isEmpty() ? disturbed : disturbedWithoutOverrides,
                  List.of(),
                  List.of(),
                  new ForecastSummary(List.of(), null, null))
              .toResponse("a text");
    }

    @Override
    public CommandResponse replace(
        ConfigurationText configuration, List<ConfigurationOverride> removed) {
      text = changesOfOthers.isEmpty() ? text : changesOfOthers.remove();
      if (isOutdated()) {
        return CommandResponse.rejected("changed meanwhile");
      }
      text = configuration.text();
      removedOverrides.addAll(removed);
      return CommandResponse.ok("applied");
    }

    @Override
    public List<ConfigurationOverride> findEffective(List<ConfigurationOverride> overrides) {
      return overrides;
    }

    @Override
    public boolean isOutdated() {
      return !read.equals(text);
    }

    @Override
    public void close() {}
  }

  private final MemoryStore store = new MemoryStore();

  private Result setName(Mode mode) throws IOException, InputException {
    return new ConfigurationChange(store, mode)
        .run(document -> document.setSection("cluster", YamlNodes.text("pair")));
  }

  @Test
  void editIsRepeatedOnTheChangeOfAnotherOperator() throws IOException, InputException {
    store.changesOfOthers.add("nodes: [n1, n2]\n");
    store.changesOfOthers.add("nodes: [n1, n2, n3]\n");
    assertTrue(setName(Mode.PLAIN).isApplied());
    assertEquals("cluster: pair\nnodes: [n1, n2, n3]\n", store.text);
  }

  @Test
  void editGivesUpIfTheConfigurationNeverRests() throws IOException, InputException {
    for (int i = 2; i < 20; i++) {
      store.changesOfOthers.add("nodes: [n" + i + "]\n");
    }
    Result result = setName(Mode.PLAIN);
    assertFalse(result.isApplied());
    assertEquals("changed meanwhile", result.message());
  }

  @Test
  void simulationAndUnsafeChangeReplaceNothing() throws IOException, InputException {
    store.disturbed = List.of("web");
    String before = store.text;
    assertEquals(0, setName(new Mode(true, false, true)).exitCode());
    Result unsafe = setName(new Mode(false, true, true));
    assertEquals(1, unsafe.exitCode());
    assertEquals(
        "nothing was changed, because `web` would stop or move\nhint: omit `--safe` to accept that, or use `--no-outage` instead to refuse only an outage",
        unsafe.message());
    assertEquals(before, store.text);
  }

  @Test
  void safeChangeIsRejectedIfItsEffectIsUnknown() throws IOException, InputException {
    store.hasUnknownPreview = true;

    Result unknown = setName(new Mode(false, true, true));
    assertEquals(1, unknown.exitCode());
    assertTrue(unknown.message().contains("cannot tell"), unknown::message);
    assertEquals("nodes: [n1]\n", store.text);

    store.hasUnknownPreview = false;
    assertTrue(setName(new Mode(false, true, true)).isApplied());
  }

  @Test
  void overrideIsRemovedEvenIfTheFileHasTheValue() throws IOException, InputException {
    store.text = "options: {batch-limit: 5}\nnodes: [n1]\n";
    Result result =
        new ConfigurationChange(store, Mode.PLAIN)
            .run(document -> {
              document.changeSettings("options", Map.of("batch-limit", "5"));
              document.replaceOverride(Kind.CLUSTER_OPTION, "", "batch-limit");
            });
    assertTrue(result.isApplied());
    assertEquals(1, store.removedOverrides.size());
  }

  @Test
  void safeChangeKeepsAnOverrideWithoutWhichOthersWouldStop() throws IOException, InputException {
    store.text = "options: {batch-limit: 5}\nnodes: [n1]\n";
    store.disturbedWithoutOverrides = List.of("web");
    Result result =
        new ConfigurationChange(store, new Mode(false, true, true))
            .run(document -> document.replaceOverride(Kind.CLUSTER_OPTION, "", "batch-limit"));
    assertEquals(
        "nothing was changed, because `web` would stop or move\nhint: omit `--safe` to accept that, or use `--no-outage` instead to refuse only an outage",
        result.message());
    assertEquals(List.of(), store.removedOverrides);
  }

  @Test
  void restartedResourceIsEnabledAgainAfterAChangeOfLeader() throws IOException, InputException {
    store.text =
        "nodes: [n1]\nresources: [{primitive: web, agent: lsb:web, options: {target-role: Stopped}}]\n";
    store.missingLeaders = 3;
    assertTrue(new ResourceRestart("web", Duration.ZERO).start(store).isApplied());
    assertEquals(List.of(StopOption.TARGET_ROLE.toStop("web").removal()), store.removedOverrides);
    assertTrue(store.text.contains("Stopped"), "the stop of a file stays");
  }
}
