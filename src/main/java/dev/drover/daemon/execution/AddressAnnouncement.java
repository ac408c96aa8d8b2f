package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.Ipv6Announcer;
import dev.drover.model.fact.AgentTrait;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Has {@code IPaddr2} send gratuitous ARP for an address that runs. Its start does nothing then,
 * but its monitor announces the address if a parameter asks for that. {@link Ipv6Announcer} does
 * the same for IPv6.
 */
final class AddressAnnouncement {
  private static final String PACKET_COUNT = "5";

  private AddressAnnouncement() {}

  /** Returns the call that announces the address of a monitor; empty for other resources. */
  static Optional<AgentCall> of(AgentCall monitor) {
    if (!AgentTrait.ANNOUNCES_ADDRESS.appliesTo(monitor.agent())) {
      return Optional.empty();
    }
    Map<String, String> parameters = new LinkedHashMap<>(monitor.parameters());
    parameters.put("arp_count_refresh", PACKET_COUNT);
    Map<String, String> meta = new LinkedHashMap<>(monitor.metaAttributes());
    meta.put(Ipv6Announcer.PACKETS, PACKET_COUNT);
    return Optional.of(
        new AgentCall(
            monitor.agent(),
            monitor.resource(),
            monitor.task(),
            monitor.interval(),
            monitor.timeout(),
            parameters,
            meta));
  }
}
