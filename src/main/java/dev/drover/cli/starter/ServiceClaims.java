package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.executor.UnitName;
import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.model.AgentId;
import dev.drover.model.AgentTable;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.transport.peer.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists what the services of a configuration cannot share with another service. */
final class ServiceClaims {
  private static final Pattern DEBIAN_DATABASE =
      Pattern.compile("/(?:etc|var/lib)/postgresql/(\\d+)/([^/]+)/?");
  private static final Pattern THIS_MACHINE =
      Pattern.compile("(?i)localhost|127\\.0\\.0\\.1|\\[?::1]?");
  private static final String NAME = "name";

  /**
   * One thing that a service has for itself.
   *
   * @param kind a noun such as "address"
   */
  private record Claim(String kind, String value) {}

  private final Map<Claim, String> owners = new LinkedHashMap<>();

  private ServiceClaims(Configuration configuration) {
    configuration.allResources().forEach(this::addResource);
    configuration.tags().keySet().forEach(tag -> add(tag, NAME, tag));
  }

  /** Rejects a new service that claims what a service of a file has. */
  static void requireDisjoint(Path file, Configuration existing, Configuration added) {
    Map<Claim, String> taken = new ServiceClaims(existing).owners;
    List<String> clashes =
        new ServiceClaims(added)
            .owners.keySet().stream()
                .filter(taken::containsKey)
                .map(claim -> describe(file, claim, taken.get(claim)))
                .toList();
    if (!clashes.isEmpty()) {
      // Another name would only reveal the next clash.
      throw new UsageException(clashes.get(clashes.size() - 1));
    }
  }

  private static String describe(Path file, Claim claim, @Nullable String owner) {
    return claim.kind().equals(NAME)
        ? "%s: found the name `%s` already, expected an unused one%nhint: choose another `%s`"
            .formatted(file, claim.value(), StarterNames.OPTION)
        : "%s: found that `%s` already has the %s `%s`, expected one that no other service has%nhint: to change that service, edit the file"
            .formatted(file, owner, claim.kind(), claim.value());
  }

  private void addResource(ResourceConfig resource) {
    String id = resource.id();
    add(id, NAME, id);
    AgentId agent = resource.agent();
    if (agent == null || agent.isFenceDevice()) {
      return;
    }
    Map<String, String> parameters = SettingSet.combine(resource.parameters());
    addProgram(id, agent, parameters);
    addStorage(id, agent, parameters);
    addDatabase(id, parameters);
    AgentTable.findAddressParameter(agent.type())
        .map(parameters::get)
        .ifPresent(ip -> add(id, "address", normalizeAddress(ip)));
    addOptions(id, SettingSet.combine(resource.meta()));
  }

  private static String normalizeAddress(String ip) {
    try {
      return Address.isIp(ip) ? InetAddress.getByName(ip).getHostAddress() : ip;
    } catch (UnknownHostException invalid) {
      return ip;
    }
  }

  private void addProgram(String id, AgentId agent, Map<String, String> parameters) {
    if (agent.mayBeUnit() || agent.standard().equals("lsb")) {
      add(id, "unit", UnitName.complete(agent.type()));
      // A timer includes its job, which usually has the same name.
      add(id, "unit", UnitName.complete(agent.type().replaceFirst("\\.timer$", "")));
    } else if (agent.isComposeProject()) {
      String name = List.of("docker", "podman").contains(agent.type()) ? id : agent.type();
      add(id, "Compose project", parameters.getOrDefault("project", name));
      addPath(id, "project directory", parameters.get("project_directory"));
    }
  }

  private void addStorage(String id, AgentId agent, Map<String, String> parameters) {
    if (AgentTrait.FILE_SYSTEM.appliesTo(agent)) {
      addPath(id, "disk", parameters.get("device"));
      addPath(id, "mount point", parameters.get("directory"));
    } else if (AgentTrait.DRBD.appliesTo(agent)) {
      add(id, "DRBD resource", parameters.get("drbd_resource"));
    }
  }

  /** Debian's units would start and stop the server that an agent of PostgreSQL runs. */
  private void addDatabase(String id, Map<String, String> parameters) {
    String directory = parameters.get("pgdata");
    if (directory == null) {
      return;
    }
    add(id, "port", parameters.getOrDefault("pgport", "5432"));
    Matcher cluster = DEBIAN_DATABASE.matcher(directory);
    if (cluster.matches()) {
      add(id, "unit", "postgresql.service");
      add(id, "unit", "postgresql@%s-%s.service".formatted(cluster.group(1), cluster.group(2)));
    }
  }

  /** Two checks of one port would each take the other service's answer for that of their own. */
  private void addOptions(String id, Map<String, String> options) {
    CheckConfig.in(options).stream()
        .filter(check -> !check.settings().containsKey("command"))
        .map(CheckEndpoint::of)
        .filter(endpoint -> THIS_MACHINE.matcher(endpoint.host()).matches())
        .forEach(endpoint -> add(id, "port", String.valueOf(endpoint.port())));
    addPath(id, "data directory", options.get(SignerOptions.DATA_DIRECTORY));
    String key = options.get(ValidatorKey.ADDRESS);
    add(id, "validator address", key == null ? null : key.toLowerCase(Locale.ROOT));
  }

  private void addPath(String id, String kind, @Nullable String path) {
    add(id, kind, path == null ? null : path.replaceAll("/+(?=/)|(?<=.)/$", ""));
  }

  private void add(String id, String kind, @Nullable String value) {
    if (value != null) {
      owners.putIfAbsent(new Claim(kind, value), id);
    }
  }
}
