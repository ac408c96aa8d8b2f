package dev.drover.model.config;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The place at which a service answers its clients. A switchover asks there from other nodes.
 *
 * @param resource the resource that has the option
 * @param address a URL, or a host and a TCP port
 */
public record ClientEndpoint(String resource, String address) {
  /** The resource option. */
  public static final String OPTION = "x-drover-answers-at";

  /** The name of the check by which a node asks. */
  public static final String CHECK_NAME = "answers-at";

  /** Returns the endpoints of some primitives, and of the groups and clones that contain them. */
  public static List<ClientEndpoint> of(
      Collection<String> primitives, Configuration configuration) {
    return configuration
        .allResources()
        .filter(resource ->
            resource.selfAndDescendants().anyMatch(part -> primitives.contains(part.id())))
        .flatMap(resource -> of(resource).stream())
        .toList();
  }

  /** No check accepts a URL with a login, and no message may quote it. */
  private static Optional<ClientEndpoint> of(ResourceConfig resource) {
    return Optional.ofNullable(SettingSet.combine(resource.meta()).get(OPTION))
        .filter(address -> !address.isEmpty() && !address.contains("@"))
        .map(address -> new ClientEndpoint(resource.id(), address));
  }

  /** Returns the check that asks once. It is invalid if the address is. */
  public CheckConfig toCheck() {
    return new CheckConfig(
        CHECK_NAME,
        address.contains("://")
            ? Map.of("http", address, "status", "200-399", "timeout", "2s")
            : Map.of("tcp", address, "timeout", "2s"));
  }

  /** Returns the address of a port, with brackets around an IPv6 address. */
  public static String hostAndPort(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
