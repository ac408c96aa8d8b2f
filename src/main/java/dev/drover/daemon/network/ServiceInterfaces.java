package dev.drover.daemon.network;

import dev.drover.daemon.network.NetworkInterfaces.Carrier;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.AgentTrait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the interfaces that carry the addresses of services, or would after a move. */
final class ServiceInterfaces {
  private static final int MAX_ADDRESSES = 64;

  /** Anything else would be looked up as a name. */
  private static final Pattern LITERAL =
      Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\p{XDigit}*:[\\p{XDigit}:.]+");

  private final NetworkInterfaces interfaces;

  /** The interface that each address resource names, or else its host. */
  private final Map<String, String> namedInterfaces = new TreeMap<>();

  private final Map<String, String> hosts = new TreeMap<>();
  private final Map<String, Route> routes = new TreeMap<>();
  private final Set<String> usedInterfaces = new TreeSet<>();
  private Configuration configuration = Configuration.EMPTY;

  ServiceInterfaces(NetworkInterfaces interfaces) {
    this.interfaces = interfaces;
  }

  /**
   * Returns the state of each interface that is known, by its name.
   *
   * @param started the resources that run on this member
   */
  Map<String, Carrier> check(Configuration present, Set<String> started) {
    if (!present.equals(configuration)) {
      readAddresses(present);
    }
    configuration = present;
    Map<String, Carrier> carriers = new TreeMap<>();
    namedInterfaces.values().forEach(name -> carriers.put(name, interfaces.carrierOf(name)));
    for (Route route : routes.values()) {
      Carrier carrier = route.check();
      carriers.put(route.interfaceName(), carrier);
    }
    carriers.values().removeIf(carrier -> carrier == Carrier.UNKNOWN);
    carriers.keySet().stream()
        .filter(name -> carriers.get(name) == Carrier.PRESENT)
        .forEach(usedInterfaces::add);
    started.stream().map(this::interfaceOf).flatMap(Optional::stream).forEach(usedInterfaces::add);
    usedInterfaces.retainAll(carriers.keySet());
    return carriers;
  }

  /** Whether an interface has had a carrier or a running address. Any other may be idle. */
  boolean hasBeenUsed(String name) {
    return usedInterfaces.contains(name);
  }

  private Optional<String> interfaceOf(String resource) {
    return Optional.ofNullable(hosts.get(resource))
        .map(routes::get)
        .map(Route::interfaceName)
        .or(() -> Optional.ofNullable(namedInterfaces.get(resource)));
  }

  private void readAddresses(Configuration present) {
    namedInterfaces.clear();
    hosts.clear();
    for (ResourceConfig address : addressesIn(present.resources()).limit(MAX_ADDRESSES).toList()) {
      Map<String, String> parameters = SettingSet.combine(address.parameters());
      String named = parameters.getOrDefault("nic", "");
      String host = parameters.getOrDefault("ip", parameters.getOrDefault("ipv6addr", ""));
      // With several sets of parameters, the name may be meant for another node.
      if (!named.isEmpty() && address.parameters().size() == 1) {
        namedInterfaces.put(address.id(), named);
      } else if (LITERAL.matcher(host).matches()) {
        hosts.put(address.id(), host);
      }
    }
    routes.keySet().retainAll(hosts.values());
    for (String host : hosts.values()) {
      routes.computeIfAbsent(host, added -> new Route(interfaces, added));
    }
  }

  private static Stream<ResourceConfig> addressesIn(List<ResourceConfig> resources) {
    return resources.stream()
        .filter(resource -> !isDisabled(resource))
        .flatMap(each -> isAddress(each) ? Stream.of(each) : addressesIn(each.members()));
  }

  private static boolean isDisabled(ResourceConfig resource) {
    return ResourceConfig.isDisabled(SettingSet.combine(resource.meta()));
  }

  private static boolean isAddress(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return agent != null && AgentTrait.ADDRESS.appliesTo(agent);
  }
}
