package dev.drover.model.plan;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ExaminationSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what each node examines in its Compose files and its set-up of disks, whatever it runs. */
public final class NodeFileExaminations {
  /** Keeps the examinations for a check apart from the recurring ones, which may be running. */
  private static final String FOR_CHECK = "check";

  private static final Set<String> DISK_PARAMETERS =
      Set.of("device", "directory", "drbd_resource", "drbdconf");

  private final Configuration configuration;

  /** A container that comes back by itself is harmless if only a promotion lets it sign. */
  private final Set<String> signersOnceStarted;

  public NodeFileExaminations(Configuration configuration) {
    this.configuration = configuration;
    signersOnceStarted =
        SignerConfig.in(configuration).stream()
            .filter(signer -> signer.role() == Role.STARTED)
            .map(SignerConfig::resource)
            .collect(Collectors.toSet());
  }

  /** Returns the recurring examinations of a primitive. */
  public List<Examination> recurring(
      String primitive, AgentId agent, Map<String, String> parameters) {
    return list(primitive, agent, parameters, "");
  }

  /** Returns those of all primitives, for the checks of the configuration. */
  public List<Examination> forChecks() {
    return configuration.allResources().flatMap(this::forChecks).toList();
  }

  private Stream<Examination> forChecks(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return agent == null
        ? Stream.empty()
        : list(resource.id(), agent, SettingSet.combine(resource.parameters()), FOR_CHECK).stream();
  }

  private List<Examination> list(
      String primitive, AgentId agent, Map<String, String> parameters, String name) {
    List<ExaminationKind> kinds = new ArrayList<>();
    if (agent.isComposeProject()) {
      kinds.add(ExaminationKind.MOUNTS);
    }
    if (signersOnceStarted.contains(primitive) && (agent.isComposeProject() || agent.mayBeUnit())) {
      kinds.add(ExaminationKind.RESTART_POLICY);
    }
    var configured = new ConfiguredAgent(primitive, agent.toString(), agent.type(), parameters);
    // With `force_clones`, each node mounts a disk of its own.
    if (configured.mountsExclusively()
        && !ValueParser.isTrue(configured.parameter("force_clones"))) {
      kinds.add(ExaminationKind.FSTAB);
    }
    if (agent.standard().equals("ocf") && configured.has(AgentTrait.DRBD)) {
      kinds.add(ExaminationKind.DRBD);
    }
    // With other parameters, a change of these would make a known danger look new.
    Map<String, String> needed = new TreeMap<>(parameters);
    needed.keySet().removeIf(key -> !agent.isComposeProject() && !DISK_PARAMETERS.contains(key));
    return kinds.stream()
        .map(kind -> new ExaminationSubject(kind, primitive, name))
        .map(subject -> new Examination(subject, agent, needed, Map.of()))
        .toList();
  }
}
