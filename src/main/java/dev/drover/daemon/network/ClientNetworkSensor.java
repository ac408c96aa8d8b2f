package dev.drover.daemon.network;

import dev.drover.controller.ClientNetworkHistory;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.network.NetworkInterfaces.Carrier;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClientNetworkReport.Loss;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether this member has the clients' network. It counts checks instead of reading a
 * clock, so that a pause of the process is not taken for a loss.
 */
final class ClientNetworkSensor {
  static final Duration INTERVAL = Duration.ofMillis(500);

  /** One lost probe means nothing. */
  private static final int FAILURES_FOR_INTERRUPTION = 2;

  /** By then, a failed router has interrupted the network of every other member. */
  private static final int FAILURES_FOR_LOSS = 4;

  private static final int CHECKS_PER_IDLE_PROBE = 2;

  private final ServiceInterfaces serviceInterfaces;
  private final List<ReachAddress> reachAddresses;
  private final ClientNetworkHistory history = new ClientNetworkHistory();
  private long checks;
  private long failures;
  private Instant firstFailure = Instant.EPOCH;

  ClientNetworkSensor(NetworkInterfaces interfaces, HostProbe hostProbe, List<Address> reach) {
    serviceInterfaces = new ServiceInterfaces(interfaces);
    reachAddresses =
        reach.stream().map(address -> new ReachAddress(hostProbe, interfaces, address)).toList();
  }

  /**
   * Checks the network, and returns the report. Called at each {@link #INTERVAL}.
   *
   * @param started the resources that run on this member
   * @param others the losses that other members report
   */
  ClientNetworkReport check(
      Configuration configuration,
      Set<String> started,
      Collection<Loss> others,
      String daemonStartId,
      Instant now) {
    Map<String, Carrier> carriers = serviceInterfaces.check(configuration, started);
    reachAddresses.forEach(ReachAddress::check);
    Optional<String> fault = findFault(carriers);
    if (fault.isPresent()) {
      countFailure(fault.get(), daemonStartId + "/" + checks, now);
    } else if (carriers.containsValue(Carrier.MISSING)
        || (carriers.isEmpty() && provenAddresses().isEmpty())) {
      failures = 0;
      history.isUnknown();
    } else {
      failures = 0;
      history.works(now);
    }
    if (checks++ % CHECKS_PER_IDLE_PROBE == 0 || failures > 0 || !others.isEmpty()) {
      reachAddresses.forEach(address -> address.probe(now));
    }
    return history.report(daemonStartId, others, this::isConfirmed, now);
  }

  /** Returns a fault as in {@link Loss#interfaceName}. */
  private Optional<String> findFault(Map<String, Carrier> carriers) {
    List<ReachAddress> proven = provenAddresses();
    return carriers.keySet().stream()
        .filter(name -> carriers.get(name) == Carrier.MISSING)
        .filter(serviceInterfaces::hasBeenUsed)
        .findFirst()
        .or(() ->
            proven.stream().allMatch(ReachAddress::fails)
                ? proven.stream().map(ReachAddress::interfaceWithoutCarrier).findFirst()
                : Optional.empty());
  }

  private List<ReachAddress> provenAddresses() {
    return reachAddresses.stream().filter(ReachAddress::hasEverAnswered).toList();
  }

  private void countFailure(String withoutCarrier, String lossId, Instant now) {
    if (++failures == 1) {
      firstFailure = now;
    }
    if (failures >= FAILURES_FOR_INTERRUPTION) {
      history.isInterrupted(firstFailure);
    }
    if (failures >= FAILURES_FOR_LOSS) {
      history.isLost(lossId, withoutCarrier);
    }
  }

  /** A carrier says nothing about a router, so it answers only the loss of a carrier. */
  private boolean isConfirmed(Loss loss, Instant seenAt) {
    List<ReachAddress> proven = provenAddresses();
    return proven.isEmpty()
        ? !loss.interfaceName().isEmpty()
        : proven.stream().anyMatch(address -> address.hasAnsweredSince(seenAt));
  }
}
