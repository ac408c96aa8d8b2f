package dev.drover.daemon.membership;

import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Port: finds out whether a machine accepts connections, rejects them or does not answer. */
@FunctionalInterface
public interface HostProbe {
  /** The result of a probe, ordered by how much it proves. */
  enum Result {
    /** The machine has no power, or there is no route to it. */
    NO_ANSWER,
    /** The machine is up, and no program listens on the port. */
    REFUSED,
    /**
     * The machine is up and accepts the connection. The program that listens may be busy or hung.
     */
    ACCEPTED
  }

  /** Returns the first answer of a machine within the timeout. Completes on any thread. */
  CompletableFuture<Result> probe(Address address, Duration timeout);

  /** Probes all addresses at the same time, and returns the result that proves most. */
  default CompletableFuture<Result> probeAll(List<Address> addresses, Duration timeout) {
    CompletableFuture<Result> result = CompletableFuture.completedFuture(Result.NO_ANSWER);
    for (Address address : addresses) {
      result = result.thenCombine(probe(address, timeout), (a, b) -> a.compareTo(b) > 0 ? a : b);
    }
    return result;
  }

  /** Returns whether this machine has a network, which is so if one of the addresses answers. */
  default CompletableFuture<Boolean> isAnyReachable(List<Address> addresses) {
    CompletableFuture<Boolean> isReachable = CompletableFuture.completedFuture(false);
    for (Address address : addresses) {
      isReachable =
          isReachable.thenCompose(found ->
              found
                  ? CompletableFuture.completedFuture(true)
                  : probe(address, Duration.ofMillis(500))
                      .thenApply(result -> result != Result.NO_ANSWER));
    }
    return isReachable;
  }
}
