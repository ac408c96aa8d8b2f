package dev.drover.cli.migration;

import dev.drover.cli.common.LocalAgents;
import dev.drover.executor.PacemakerToolCheck;
import dev.drover.model.AgentId;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the resources that a probe would adopt, but that fail later without Pacemaker. */
final class PacemakerDependencies {
  /** The value of a parameter that {@code cibsecret} has moved into a file on each node. */
  private static final String SECRET_PLACEHOLDER = "lrm://";

  private final ResourceConfig resource;
  private final List<Finding> findings = new ArrayList<>();

  private PacemakerDependencies(ResourceConfig resource) {
    this.resource = resource;
  }

  static List<Finding> find(ResourceConfig resource, LocalAgents agents) {
    PacemakerDependencies search = new PacemakerDependencies(resource);
    AgentId agent = resource.agent();
    if (agent != null) {
      search.findSecrets();
      search.findKnownLimits(agent, SettingSet.combine(resource.parameters()));
      search.findCalls(agent, agents);
    }
    return search.findings;
  }

  private void findSecrets() {
    resource.parameters().stream()
        .flatMap(set -> set.values().entrySet().stream())
        .filter(parameter -> parameter.getValue().equals(SECRET_PLACEHOLDER))
        .map(Map.Entry::getKey)
        .distinct()
        .forEach(
            name ->
                add(
                    "`cibsecret` keeps its `%s` outside of the CIB".formatted(name),
                    "the agent would get the text `%s`".formatted(SECRET_PLACEHOLDER),
                    "put the output of `cibsecret get %s %s` into the cluster file"
                        .formatted(resource.id(), name)));
  }

  /** Covers the agents whose own file does not show the dependency. */
  private void findKnownLimits(AgentId agent, Map<String, String> parameters) {
    String type = agent.type();
    if (type.equals("fence_scsi") && !parameters.containsKey("key")) {
      add(
          "fence_scsi derives its keys from Corosync",
          "fencing fails without it",
          "create a device for each node, with its present `key` and that node as `pcmk_host_list`");
    } else if (agent.isFenceDevice() && type.contains("/") && !type.equals("external/sbd")) {
      add(
          agent + " is a plugin of cluster-glue",
          "Drover cannot run it",
          "use an agent of the package fence-agents");
    } else if (type.equals("drbd")) {
      add(
          "DRBD may be configured to call `crm-fence-peer`",
          "that handler fails without Pacemaker",
          "if `drbdadm dump` shows it, use DRBD's own quorum instead");
    } else if (type.equals("booth-site")) {
      add(
          "booth stores its tickets in the CIB",
          "that fails without Pacemaker",
          "remove the resource, and use `drover ticket`");
    } else if (type.equals("storage-mon") || type.equals("powervs-move-ip")) {
      add(
          agent + " calls Pacemaker's tools by fixed paths",
          "Drover refuses to start it while Pacemaker's tools are installed",
          "remove Pacemaker's packages after the migration");
    } else if (type.equals("ClusterMon")
        && parameters
            .getOrDefault("extra_options", "")
            .matches("(?s)(.*\\s)?(-E|--external-agent).*")) {
      add(
          "it passes an external agent to `crm_mon`",
          "Drover does not support that",
          "use `drover alert create`");
    } else if (type.startsWith("SAPHana") && !type.equals("SAPHanaTopology")) {
      add(
          "the hooks of SAP HANA call Pacemaker's `crm_attribute`",
          "the state of the replication would not be updated",
          "give them the path of Drover's `crm_attribute`");
    }
  }

  private void findCalls(AgentId agent, LocalAgents agents) {
    if (agent.provider() == null || !agents.isInstalled(agent)) {
      return;
    }
    Path file =
        agents.ocfRoot().resolve("resource.d").resolve(agent.provider()).resolve(agent.type());
    addCalls(PacemakerToolCheck.findUnsupportedCalls(file), "Drover refuses to start it");
    addCalls(PacemakerToolCheck.findCorosyncCalls(file), "that fails without Corosync");
  }

  private void addCalls(List<String> tools, String consequence) {
    if (!tools.isEmpty()) {
      add(
          "%s calls `%s`".formatted(resource.agent(), String.join("`, `", tools)),
          consequence,
          "use another agent, or a systemd unit");
    }
  }

  private void add(String problem, String consequence, String remedy) {
    findings.add(
        Finding.ofResource("agent-needs-pacemaker", resource.id(), problem, consequence)
            .withRemedy(remedy));
  }
}
