package dev.drover.daemon.membership;

import dev.drover.analysis.observation.MachineAnswer;
import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Finds out which nodes have a machine that answers now. Called on the event loop only. */
public final class MachineProbe {

  private final HostProbe hostProbe;
  private final FailureDetector failureDetector;
  private final OpenLog log;

  public MachineProbe(HostProbe hostProbe, FailureDetector failureDetector, OpenLog log) {
    this.hostProbe = hostProbe;
    this.failureDetector = failureDetector;
    this.log = log;
  }

  private record Attempt(String node, Address address, CompletableFuture<Result> result) {}

  /**
   * Probes all known addresses of some nodes at the same time.
   *
   * @return completes on any thread with the first address of each node that has answered
   */
  public CompletableFuture<Map<String, MachineAnswer>> probe(
      Collection<String> nodes, Duration timeout) {
    List<Attempt> attempts = new ArrayList<>();
    for (String node : nodes) {
      for (Address address : addressesOf(node)) {
        attempts.add(new Attempt(node, address, hostProbe.probe(address, timeout)));
      }
    }
    return CompletableFuture.allOf(
            attempts.stream().map(Attempt::result).toArray(CompletableFuture<?>[]::new))
        .thenApply(ended -> answersOf(attempts));
  }

  private static Map<String, MachineAnswer> answersOf(List<Attempt> attempts) {
    Map<String, MachineAnswer> answers = new TreeMap<>();
    for (Attempt attempt : attempts) {
      Result result = attempt.result().join();
      if (result != Result.NO_ANSWER) {
        answers.putIfAbsent(
            attempt.node(), new MachineAnswer(attempt.address(), result == Result.ACCEPTED));
      }
    }
    return answers;
  }

  /** Only the log has the address of a voter that the site file no longer lists. */
  private List<Address> addressesOf(String node) {
    List<Address> known = failureDetector.probeAddresses(node);
    RaftReplica replica = log.replica();
    if (!known.isEmpty() || replica == null) {
      return known;
    }
    return replica.members().stream()
        .filter(voter -> voter.name().equals(node))
        .map(voter -> new Address(voter.host(), voter.port()))
        .toList();
  }
}
