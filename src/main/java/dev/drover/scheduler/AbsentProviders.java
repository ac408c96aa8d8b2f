package dev.drover.scheduler;

import dev.drover.model.AgentTable;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.ExaminationResult.MissingFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The resources that do not run on a node, and whose start would add files or network interfaces.
 */
public record AbsentProviders(List<Provider> providers) {
  public static final AbsentProviders NONE = new AbsentProviders(List.of());

  private static final Pattern HARDWARE_INTERFACES =
      Pattern.compile("(eth|en[ospx]|em|ib|bond|team)\\p{XDigit}.*");

  /**
   * One such resource.
   *
   * @param users the primitives with which it would come to the node
   * @param successors the primitives that start after it
   */
  public record Provider(ConfiguredAgent agent, Set<String> users, Set<String> successors) {
    private boolean provides(MissingFile file) {
      String provided = pathOf(agent);
      return !provided.isEmpty()
          && file.paths().stream().anyMatch(path -> (path + "/").startsWith(provided + "/"));
    }

    private boolean providesInterfaceOf(Examination address) {
      if (!createsInterface(agent)) {
        return false;
      }
      String wanted = address.parameters().getOrDefault("nic", "");
      String created = interfaceOf(agent);
      if (!wanted.isEmpty() && !created.isEmpty()) {
        return wanted.equals(created);
      }
      // Without both names, only the order tells an address in a tunnel from that of its endpoint.
      return successors.contains(address.subject().resource())
          && !HARDWARE_INTERFACES.matcher(wanted).matches();
    }
  }

  static boolean isProvider(ConfiguredAgent agent) {
    return !pathOf(agent).isEmpty() || createsInterface(agent);
  }

  private static String pathOf(ConfiguredAgent agent) {
    return AgentTable.findCreatedPath(agent.type())
        .map(template -> AgentPurposes.fill(template, agent))
        .orElseGet(() -> AgentPurposes.providedPath(agent).replace("\\x2d", "-"));
  }

  private static boolean createsInterface(ConfiguredAgent agent) {
    return agent.has(AgentTrait.NETWORK_INTERFACE);
  }

  /** Returns the name of the interface; empty if only the program's own files have it. */
  private static String interfaceOf(ConfiguredAgent agent) {
    String[] templateAndInstance = agent.type().replaceFirst("\\.service$", "").split("@", 2);
    return switch (templateAndInstance[0]) {
      case "wg-quick", "ifup" -> templateAndInstance[templateAndInstance.length - 1];
      case "iface-bridge" -> agent.parameter("bridge_name");
      case "iface-macvlan" -> agent.parameter("name");
      case "iface-vlan" ->
          agent.parameter(
              "vlan_name", agent.parameter("vlan_interface") + "." + agent.parameter("vlan_id"));
      default -> "";
    };
  }

  /**
   * Returns a resource whose start may remove a defect; empty unless all that is missing would be
   * provided.
   */
  public String findFor(Examination examination, Defect defect) {
    if (defect.lacksInterface()) {
      return find(examination, provider -> provider.providesInterfaceOf(examination)).orElse("");
    }
    List<Optional<String>> found =
        defect.missingFiles().stream()
            .map(file -> find(examination, provider -> provider.provides(file)))
            .toList();
    return found.isEmpty() || found.stream().anyMatch(Optional::isEmpty)
        ? ""
        : found.get(0).orElseThrow();
  }

  private Optional<String> find(Examination examination, Predicate<Provider> provides) {
    String examined = examination.subject().resource();
    return providers.stream()
        .filter(provider -> provider.users.contains(examined))
        .filter(provides)
        .map(provider -> provider.agent.resource())
        .filter(name -> !name.equals(examined))
        .findFirst();
  }
}
