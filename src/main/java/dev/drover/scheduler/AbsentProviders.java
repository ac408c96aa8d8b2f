package dev.drover.scheduler;

import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The resources that do not run on a node, and whose start would add files or network interfaces.
 *
 * @param byPath the resource that provides each directory, link or device
 */
public record AbsentProviders(Map<String, String> byPath, List<ConfiguredAgent> networks) {
  public static final AbsentProviders NONE = new AbsentProviders(Map.of(), List.of());

  private static final Pattern NETWORK_AGENTS =
      Pattern.compile("iface-.*|(wg-quick|ifup|openvpn|tinc).*");

  static AbsentProviders among(List<ConfiguredAgent> inactive) {
    Map<String, String> byPath = new TreeMap<>();
    inactive.forEach(agent -> byPath.putIfAbsent(pathOf(agent), agent.resource()));
    byPath.remove("");
    return new AbsentProviders(
        byPath,
        inactive.stream().filter(agent -> NETWORK_AGENTS.matcher(agent.type()).matches()).toList());
  }

  private static String pathOf(ConfiguredAgent agent) {
    return switch (agent.type()) {
      case "symlink" -> agent.parameter("link");
      case "ZFS" -> "/" + agent.parameter("pool");
      default -> AgentPurposes.providedPath(agent).replace("\\x2d", "-");
    };
  }

  /** Returns the resource whose start may remove a defect; empty if there is none. */
  public String findFor(Examination examination, Defect defect) {
    return defect.missingPaths().stream()
        .flatMap(this::providersOf)
        .filter(provider -> !provider.equals(examination.subject().resource()))
        .findFirst()
        .or(() -> findNetwork(examination))
        .orElse("");
  }

  private Stream<String> providersOf(String path) {
    return byPath.entrySet().stream()
        .filter(each -> (path + "/").startsWith(each.getKey() + "/"))
        .map(Map.Entry::getValue);
  }

  /** An address without {@code nic} may belong to any interface. */
  private Optional<String> findNetwork(Examination examination) {
    if (examination.subject().kind() != ExaminationKind.VALIDATION
        || !examination.parameters().containsKey("ip")) {
      return Optional.empty();
    }
    String nic = examination.parameters().getOrDefault("nic", "");
    return networks.stream()
        .filter(agent -> nic.isEmpty() || mayCreate(agent, nic))
        .map(ConfiguredAgent::resource)
        .findFirst();
  }

  private static boolean mayCreate(ConfiguredAgent agent, String nic) {
    return agent.type().contains("@" + nic)
        || agent.parameters().containsValue(nic)
        || nic.equals(agent.parameter("vlan_interface") + "." + agent.parameter("vlan_id"))
        || nic.matches("(tun|tap).*");
  }
}
