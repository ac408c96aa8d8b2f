package dev.drover.simulator.exploration;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.DurationFormat;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.signer.SignerConfig;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes findings as scenario files.
 *
 * @param settings the keys of the explored scenario that describe its cluster and clock
 * @param invariants the expectations under {@code always}
 * @param setupSteps the steps of the explored scenario, without their expectations
 */
public record ScenarioWriter(
    YamlNode.Mapping settings, List<YamlNode> invariants, List<YamlNode.Mapping> setupSteps) {
  private static final List<String> SETTINGS =
      List.of("cluster", "start", "witnesses", "quorum", "clock", "remote-nodes");

  /** Creates a writer for the findings that follow a scenario file. */
  public static ScenarioWriter forScenario(YamlNode.Mapping scenario) {
    return new ScenarioWriter(
        select(scenario, SETTINGS),
        YamlNodes.items(YamlNodes.get(scenario, "always")),
        YamlNodes.items(YamlNodes.get(scenario, "steps")).stream()
            .map(step -> select((YamlNode.Mapping) step, List.of("step", "when")))
            .toList());
  }

  /**
   * Creates a writer for the findings in a cluster.
   *
   * @param start the result of {@link StartingPoint#of} for that cluster
   * @param hasStatus whether the cluster's file says which members are online
   */
  public static ScenarioWriter forCluster(Scenario start, boolean hasStatus) {
    YamlNode.Mapping settings =
        hasStatus ? map("cluster", "") : map("cluster", "", "start", "online");
    if (!start.startTime().equals(ScenarioReader.DEFAULT_START_TIME)) {
      settings = YamlNodes.with(settings, "clock", YamlNodes.text(start.startTime().toString()));
    }
    List<YamlNode> invariants =
        SignerConfig.in(start.cluster().configuration()).stream()
            .<YamlNode>map(signer -> map("never-signed-twice", signer.resource()))
            .toList();
    return new ScenarioWriter(
        settings, invariants, start.steps().stream().map(ScenarioWriter::toYaml).toList());
  }

  /** Returns a writer whose scenarios name this file as their cluster. */
  public ScenarioWriter withClusterFile(String path) {
    return new ScenarioWriter(
        YamlNodes.with(settings, "cluster", YamlNodes.text(path)), invariants, setupSteps);
  }

  /** Returns a writer whose scenarios state these witnesses. */
  public ScenarioWriter withWitnesses(List<String> names) {
    return new ScenarioWriter(
        YamlNodes.with(settings, StatedWitnesses.KEY, YamlNodes.texts(names)),
        invariants,
        setupSteps);
  }

  /** Returns a writer whose scenarios also check these invariants. */
  public ScenarioWriter withInvariants(List<YamlNode> more) {
    return new ScenarioWriter(
        settings, Stream.concat(invariants.stream(), more.stream()).toList(), setupSteps);
  }

  /** Returns the text of a scenario that fails as long as a finding's violations occur. */
  public String write(String name, Finding finding) {
    return "# Written by `drover explore`. The scenario fails until the cause is fixed.\n"
        + write(
            name,
            "When this scenario was written, it failed: %s."
                .formatted(finding.violations().get(0).text()),
            finding.setupSteps().stream().map(setupSteps::get).toList(),
            finding.faults());
  }

  /** Returns the text of a scenario in which faults happen after all steps of the explored one. */
  public String write(String name, String about, FaultSequence faults) {
    return "# Written by `drover explore --against`.\n" + write(name, about, setupSteps, faults);
  }

  private String write(
      String name, String about, List<YamlNode.Mapping> keptSteps, FaultSequence faults) {
    StringBuilder text = new StringBuilder();
    text.append(line("scenario: ", YamlNodes.text(name)));
    text.append(line("about: ", YamlNodes.text(about)));
    settings.entries().forEach((key, entry) -> text.append(line(key + ": ", entry.value())));
    text.append("always:\n");
    Stream.concat(Stream.of(map("safety", "strict")), invariants.stream())
        .map(invariant -> line("  - ", invariant))
        .distinct()
        .forEach(text::append);
    text.append("steps:\n");
    keptSteps.forEach(step -> appendStep(text, step));
    faults.steps().forEach(step -> appendStep(text, toYaml(step)));
    return text.toString();
  }

  private static void appendStep(StringBuilder text, YamlNode.Mapping step) {
    text.append(
        line(
            "  - step: ",
            Objects.requireNonNullElse(
                YamlNodes.get(step, "step"), YamlNodes.text("as in the explored scenario"))));
    YamlNode when = YamlNodes.get(step, "when");
    List<YamlNode> events =
        when instanceof YamlNode.Mapping one ? List.of(one) : YamlNodes.items(when);
    if (!events.isEmpty()) {
      text.append("    when:\n");
    }
    for (YamlNode event : events) {
      ((YamlNode.Mapping) event)
          .entries()
          .forEach((key, entry) -> text.append(line("      - " + key + ": ", entry.value())));
    }
  }

  private static String line(String prefix, YamlNode value) {
    return prefix + YamlNodes.toLine(value) + "\n";
  }

  private static YamlNode.Mapping toYaml(Step step) {
    return YamlNodes.with(
        map("step", step.description()),
        "when",
        YamlNodes.list(step.events().stream().map(ScenarioWriter::toYaml).toList()));
  }

  private static YamlNode.Mapping operation(
      String resource, String operation, @Nullable String node) {
    return map("resource", resource, "operation", operation, "on", Objects.requireNonNull(node));
  }

  /** Converts the events that a search creates. */
  private static YamlNode toYaml(ScenarioEvent event) {
    if (event instanceof NodeEvent.LosesPower loss) {
      return map("loses-power", loss.node());
    } else if (event instanceof NodeEvent.DaemonFails loss) {
      return map("stops-answering", loss.node());
    } else if (event instanceof NodeEvent.AttributeChanged set) {
      return entry("reports", map("node", set.node(), "name", set.name(), "value", set.value()));
    } else if (event instanceof NodeEvent.FencingRequested request) {
      return map("fencing-requested", request.node());
    } else if (event instanceof NodeEvent.Boots boot) {
      return map("comes-up", boot.node());
    } else if (event instanceof NodeEvent.AnswersAgain again) {
      return map("answers-again", again.node());
    } else if (event instanceof ConfigurationChange.NodeAttributes standby) {
      return map("standby", standby.node());
    } else if (event instanceof ScenarioEvent.NetworkSplits split) {
      return entry("network", toYaml(split));
    } else if (event instanceof ConfigurationChange.ConstraintsAdded added) {
      return entry("add-constraint", toYaml(added.constraints().locations().get(0)));
    } else if (event instanceof ScenarioEvent.NetworkHeals) {
      return map("network", "heals");
    } else if (event instanceof ChainEvent.Halts) {
      return map("chain", "halts");
    } else if (event instanceof ChainEvent.Resumes) {
      return map("chain", "resumes");
    } else if (event instanceof ChainEvent.NodeLags lags) {
      Duration lag = lags.lag();
      return entry(
          "lags",
          lag == null
              ? map("node", lags.node())
              : map("node", lags.node(), "by", DurationFormat.format(lag)));
    } else if (event instanceof ScenarioEvent.LeaderChanges) {
      return map("leader", "changes");
    } else if (event instanceof ScenarioEvent.TimePasses passes) {
      return map("time-passes", passes.time().toSeconds() + "s");
    } else if (event instanceof ScenarioEvent.During during) {
      return entry("during", toYaml(during));
    } else if (event instanceof ScenarioEvent.CheckReturns result) {
      return entry("check", toYaml(result));
    } else if (event instanceof AgentEvent.OperationFails fails) {
      YamlNode.Mapping once = operation(fails.resource(), fails.operation(), fails.node());
      return entry(
          "fails",
          fails.times() == 1 ? once : YamlNodes.with(once, "times", YamlNodes.text("always")));
    } else if (event instanceof AgentEvent.OperationHangs hangs) {
      return entry("hangs", operation(hangs.resource(), hangs.operation(), hangs.node()));
    } else if (event instanceof AgentEvent.ServiceDies dies) {
      return entry(
          "dies", map("resource", dies.resource(), "on", Objects.requireNonNull(dies.node())));
    } else if (event instanceof AgentEvent.FencingDeviceFails fails) {
      return map("fence-device-fails", fails.resource());
    } else if (event instanceof AgentEvent.AgentSetsAttribute sets) {
      return entry(
          "agent-sets",
          map(
              "resource",
              sets.resource(),
              "operation",
              sets.operation(),
              "name",
              sets.name(),
              "value",
              sets.value()));
    }
    throw new IllegalArgumentException("no search creates the event: " + event.description());
  }

  private static YamlNode toYaml(ScenarioEvent.NetworkSplits split) {
    YamlNode.Mapping sides =
        entry("splits", YamlNodes.list(split.partitions().stream().map(YamlNodes::texts).toList()));
    return split.withoutReach().isEmpty()
        ? sides
        : YamlNodes.with(sides, "without-reach", YamlNodes.texts(split.withoutReach()));
  }

  private static YamlNode toYaml(LocationConstraint move) {
    return map(
        "id",
        move.id(),
        "locate",
        Objects.requireNonNull(move.resource()),
        "on",
        Objects.requireNonNull(move.node()),
        "role",
        String.valueOf(move.role()),
        "score",
        String.valueOf(move.score()));
  }

  private static YamlNode toYaml(ScenarioEvent.During during) {
    YamlNode.Mapping map =
        map(
            "action",
            during.action().description(),
            "optional",
            Boolean.toString(during.isOptional()));
    if (during.occurrence() > 1) {
      map =
          YamlNodes.with(map, "occurrence", YamlNodes.text(Integer.toString(during.occurrence())));
    }
    List<YamlNode> events = during.events().stream().map(ScenarioWriter::toYaml).toList();
    return YamlNodes.with(
        map, "event", events.size() == 1 ? events.get(0) : YamlNodes.list(events));
  }

  private static YamlNode toYaml(ScenarioEvent.CheckReturns result) {
    Map<String, String> keys = new LinkedHashMap<>(Map.of("name", result.check()));
    Optional.ofNullable(result.resource()).ifPresent(resource -> keys.put("resource", resource));
    Optional.ofNullable(result.node()).ifPresent(node -> keys.put("on", node));
    Optional.ofNullable(result.value()).ifPresent(value -> keys.put("value", value));
    if (result.fails()) {
      keys.put("fails", "true");
    }
    if (result.risePerMinute() > 0) {
      keys.put("rises-per-minute", Integer.toString(result.risePerMinute()));
    }
    return YamlNodes.texts(keys);
  }

  private static YamlNode.Mapping entry(String key, YamlNode value) {
    return YamlNodes.with(YamlNodes.map(), key, value);
  }

  private static YamlNode.Mapping map(String... keysAndValues) {
    YamlNode.Mapping map = YamlNodes.map();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map = YamlNodes.with(map, keysAndValues[i], YamlNodes.text(keysAndValues[i + 1]));
    }
    return map;
  }

  private static YamlNode.Mapping select(YamlNode.Mapping map, List<String> keys) {
    YamlNode.Mapping selected = map;
    for (String key : map.entries().keySet()) {
      selected = keys.contains(key) ? selected : YamlNodes.without(selected, key);
    }
    return selected;
  }
}
