package dev.drover.daemon.membership;

import dev.drover.analysis.observation.AwaitedReturn;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.PauseDetector;
import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an unreachable node is lost: at once, or later if its machine still answers.
 *
 * <p>If heartbeats are missing, this class opens a connection to the node's machine. A member
 * listens on a known port. A worker node listens nowhere, but its machine still rejects a
 * connection to the address from which it connected. If the machine answers, only the daemon is
 * missing, and it has some time to return: see {@link UnreachableDaemonState} and {@link
 * RestartAllowance}. The probe starts before the heartbeat timeout ends, so that a machine without
 * power is lost as soon as the timeout ends. No node is lost before its {@link NodeTimeout}.
 *
 * <p>Only the probes run outside the event loop.
 */
public final class FailureDetector {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_RETRY_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_HOSTS = 4;

  private final Supplier<SiteConfiguration> site;
  private final NodeTimeout nodeTimeout;
  private final NodeEventLoop loop;
  private final PauseDetector pauses;
  private final HostProbe hostProbe;
  private final DaemonLogger daemonLogger;
  private final Predicate<PeerIdentity> isFaulty;
  private final Consumer<PeerIdentity> onLost;
  private final Duration heartbeatTimeout;
  private final DaemonRestarts restarts;
  private final RestartAllowance allowance;
  private final Set<PeerIdentity> reachable = new LinkedHashSet<>();

  /** The addresses from which worker nodes connected, the newest last. */
  private final Map<String, Set<String>> lastHosts = new HashMap<>();

  private final Map<PeerIdentity, CompletableFuture<Result>> probes = new HashMap<>();

  /** How often each node was unreachable, so that the wait of an earlier absence ends. */
  private final Map<PeerIdentity, Integer> absences = new HashMap<>();

  /**
   * The nodes whose daemon has exited. If a port accepts connections there now, a new daemon is
   * starting.
   */
  private final Set<PeerIdentity> endedDaemons = new HashSet<>();

  /** The running time of the last heartbeat before each node's latest absence. */
  private final Map<PeerIdentity, Instant> silentSince = new HashMap<>();

  /** For how long the machines of silent nodes have not answered. */
  private final Map<PeerIdentity, Duration> unanswered = new HashMap<>();

  /** The nodes that would be lost without the node timeout. */
  private final Set<PeerIdentity> silentMachines = new LinkedHashSet<>();

  /** The unreachable nodes that are not lost yet, with deadlines in running time. */
  private final Map<String, AwaitedReturn> awaited = new HashMap<>();

  private boolean isClosed;

  /**
   * Creates a detector that knows no node yet.
   *
   * @param isFaulty whether a node has no time to return, although its machine answers
   * @param onLost receives a node that was reachable and is lost now
   */
  public FailureDetector(
      Supplier<SiteConfiguration> site,
      NodeTimeout nodeTimeout,
      NodeEventLoop loop,
      PauseDetector pauses,
      HostProbe hostProbe,
      RestartAllowance allowance,
      DaemonLogger daemonLogger,
      Predicate<PeerIdentity> isFaulty,
      Consumer<PeerIdentity> onLost) {
    this.isFaulty = isFaulty;
    this.site = site;
    this.nodeTimeout = nodeTimeout;
    this.loop = loop;
    this.pauses = pauses;
    this.hostProbe = hostProbe;
    this.allowance = allowance;
    this.daemonLogger = daemonLogger;
    this.onLost = onLost;
    this.heartbeatTimeout = site.get().heartbeat().timeout();
    this.restarts = new DaemonRestarts(pauses::runningTime, () -> site.get().timeouts().boot());
  }

  /** Returns which nodes are restarting their daemons. */
  public DaemonRestarts restarts() {
    return restarts;
  }

  /** Returns how long heartbeats may be missing before a node is unreachable. */
  public Duration heartbeatTimeout() {
    return heartbeatTimeout;
  }

  /** Checks at each heartbeat interval which nodes are late. */
  public void watchHeartbeats(Function<PeerIdentity, Duration> timeSinceLastMessage) {
    loop.repeat(
        site.get().heartbeat().interval(),
        () -> {
          for (PeerIdentity peer : reachable) {
            Duration silence = timeSinceLastMessage.apply(peer);
            if (silence.compareTo(heartbeatTimeout.dividedBy(2)) < 0) {
              probes.remove(peer);
              Optional.ofNullable(unanswered.remove(peer))
                  .ifPresent(time -> nodeTimeout.returned(peer.name(), time));
            } else if (!probes.containsKey(peer)) {
              probe(peer);
            } else if (!probe(peer).isDone()) {
              unanswered.put(peer, silence);
            }
          }
        });
  }

  /** Handles that a node closed all its connections. */
  public void daemonEnded(PeerIdentity peer) {
    restarts.noteSign(peer.name());
    endedDaemons.add(peer);
    if (reachable.contains(peer)) {
      restarts.daemonMissing(peer.name());
    }
  }

  /** Handles a new connection, which either node may have opened. */
  public void connected(PeerIdentity peer, String host) {
    if (endedDaemons.remove(peer) && peer.role() == PeerRole.WORKER) {
      // The new daemon of a member says so itself.
      allowance.setAnnounced(peer.name(), false);
    }
    if (peer.role() != PeerRole.WORKER || !Address.isHost(host)) {
      return;
    }
    Set<String> hosts = lastHosts.computeIfAbsent(peer.name(), first -> new LinkedHashSet<>());
    hosts.remove(host);
    hosts.add(host);
    if (hosts.size() > MAX_HOSTS) {
      hosts.remove(hosts.iterator().next());
    }
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  public void heartbeatsChanged(PeerIdentity peer, boolean isUp) {
    silentMachines.remove(peer);
    awaited.remove(peer.name());
    if (isUp) {
      daemonLogger.log(peer.name() + " is reachable");
      reachable.add(peer);
      restarts.daemonReturned(peer.name());
      allowance.absenceEnded(peer.name());
      // a probe of this absence must not decide about the next one
      probes.remove(peer);
    } else {
      daemonLogger.warn(peer.name() + " is unreachable");
      if (!reachable.remove(peer)) {
        // The node is given its time again, so an earlier probe does not count.
        probes.remove(peer);
      }
      silentSince.put(peer, pauses.runningTime().minus(heartbeatTimeout));
      allowance.absenceBegan(peer.name());
      int absence = absences.merge(peer, 1, Integer::sum);
      awaitReturn(peer, absence, Duration.ZERO, null);
    }
  }

  /** Returns whether a node's machine does not answer, and its node timeout has not ended. */
  boolean isWaitingForMachine(String node) {
    return silentMachines.stream().anyMatch(peer -> peer.name().equals(node));
  }

  /** Ends the node timeout of a machine that does not answer, because it is known to be off. */
  public void stopWaitingFor(String node) {
    for (PeerIdentity peer : List.copyOf(silentMachines)) {
      if (peer.name().equals(node)) {
        silentMachines.remove(peer);
        unanswered.remove(peer);
        absences.merge(peer, 1, Integer::sum);
        declareLost(peer);
      }
    }
  }

  private void declareLost(PeerIdentity peer) {
    awaited.remove(peer.name());
    allowance.nodeLost(peer.name());
    onLost.accept(peer);
  }

  /** Returns until when an unreachable node may return; empty if it is reachable or lost. */
  public Optional<AwaitedReturn> findAwaitedReturn(String node, Instant now) {
    return Optional.ofNullable(awaited.get(node))
        .map(wait ->
            new AwaitedReturn(
                wait.daemon(), now.plus(Duration.between(pauses.runningTime(), wait.deadline()))));
  }

  private void awaitReturn(
      PeerIdentity peer, int absence, Duration waited, @Nullable UnreachableDaemonState previous) {
    if (isClosed) {
      return;
    }
    whenProbed(peer, true, result -> handleProbeResult(peer, absence, result, waited, previous));
  }

  /**
   * Passes on the result of a probe. A result from before a pause of this daemon says nothing about
   * the present, so that probe is repeated.
   */
  private void whenProbed(PeerIdentity peer, boolean mayRepeat, Consumer<Result> handler) {
    CompletableFuture<Result> probe = probe(peer);
    Consumer<Result> handleIfRecent =
        result -> {
          if (mayRepeat && !isClosed && !pauses.timeToCatchUp().isZero()) {
            probes.remove(peer, probe);
            whenProbed(peer, false, handler);
          } else {
            handler.accept(result);
          }
        };
    var unused =
        probe
            .exceptionally(error -> {
              daemonLogger.logInternalError(error);
              return Result.NO_ANSWER;
            })
            .thenAccept(result -> loop.execute(() -> handleIfRecent.accept(result)));
  }

  private void handleProbeResult(
      PeerIdentity peer,
      int absence,
      Result result,
      Duration waitedBefore,
      @Nullable UnreachableDaemonState previous) {
    if (reachable.contains(peer) || absences.getOrDefault(peer, 0) != absence) {
      return;
    }
    if (result == Result.NO_ANSWER) {
      restarts.machineSilent(peer.name(), site.get());
    }
    boolean isListener = site.get().member(peer.name()).isPresent();
    if (isListener && result == Result.REFUSED) {
      endedDaemons.add(peer);
    }
    UnreachableDaemonState daemon =
        UnreachableDaemonState.of(result, endedDaemons.contains(peer), isListener);
    if (previous == UnreachableDaemonState.STARTING && daemon == UnreachableDaemonState.ENDED) {
      // Its port may be closed for a moment, or systemd may be starting the daemon once more.
      daemon = previous;
    }
    Duration waited = daemon.hasReplacedHungOne(previous) ? Duration.ZERO : waitedBefore;
    Duration returnTimeout = daemon.returnTimeout(site.get().timeouts());
    Instant now = pauses.runningTime();
    Duration silence =
        Collections.max(
            List.of(heartbeatTimeout, Duration.between(silentSince.getOrDefault(peer, now), now)));
    Duration left =
        Collections.max(
            List.of(
                returnTimeout.minus(waited),
                timeToRestart(peer, daemon, waited),
                nodeTimeout.of(peer.name()).minus(silence)));
    silentMachines.remove(peer);
    if (left.isNegative() || left.isZero() || isFaulty.test(peer)) {
      unanswered.remove(peer);
      restarts.restartFailed(peer.name());
      declareLost(peer);
      return;
    }
    if (daemon == UnreachableDaemonState.UNREACHABLE) {
      silentMachines.add(peer);
      unanswered.put(peer, silence);
      restarts.restartFailed(peer.name());
    } else if (daemon != UnreachableDaemonState.HUNG) {
      restarts.daemonMissing(peer.name());
    }
    awaited.put(peer.name(), new AwaitedReturn(daemon.description, now.plus(left)));
    if (daemon != previous) {
      String finding =
          daemon.description == null
              ? "does not answer"
              : "answers, its daemon " + daemon.description;
      daemonLogger.log(
          "%s: the machine %s and has %d s to return"
              .formatted(peer.name(), finding, left.toSeconds()));
    }
    UnreachableDaemonState latest = daemon;
    Duration interval =
        daemon == UnreachableDaemonState.UNREACHABLE ? intervalWithin(left) : RETRY_INTERVAL;
    loop.schedule(
        interval,
        () -> {
          if (absences.getOrDefault(peer, 0) == absence) {
            probes.remove(peer);
            awaitReturn(peer, absence, waited.plus(interval), latest);
          }
        });
  }

  private Duration timeToRestart(
      PeerIdentity peer, UnreachableDaemonState daemon, Duration waited) {
    if (daemon == UnreachableDaemonState.UNREACHABLE || daemon == UnreachableDaemonState.HUNG) {
      return Duration.ZERO;
    }
    Duration announced = allowance.timeLeft(peer.name());
    return peer.role() == PeerRole.WORKER
        ? Collections.max(List.of(announced, allowance.timeForWorker(peer.name()).minus(waited)))
        : announced;
  }

  /** Returns the time until the next probe, so that the last one ends just after the timeout. */
  private Duration intervalWithin(Duration left) {
    Duration untilLastProbe = Collections.max(List.of(Duration.ZERO, left.minus(probeTimeout())));
    return Collections.min(List.of(RETRY_INTERVAL, untilLastProbe.plus(MIN_RETRY_INTERVAL)));
  }

  private Duration probeTimeout() {
    return heartbeatTimeout.multipliedBy(2).dividedBy(5);
  }

  /** Returns the probe that started since the last heartbeat, or starts one. */
  private CompletableFuture<Result> probe(PeerIdentity peer) {
    return probes.computeIfAbsent(
        peer, ignored -> hostProbe.probeAll(probeAddresses(peer.name()), probeTimeout()));
  }

  /** Returns the addresses at which a member listens, or from which a worker node connected. */
  List<Address> probeAddresses(String node) {
    return site.get()
        .member(node)
        .map(SiteConfiguration.Member::addresses)
        .orElseGet(() ->
            lastHosts.getOrDefault(node, Set.of()).stream()
                .map(host -> new Address(host, SiteConfiguration.DEFAULT_PORT))
                .toList());
  }

  public void close() {
    isClosed = true;
  }

  /** The state of an unreachable daemon, as far as its machine's response shows. */
  enum UnreachableDaemonState {
    /** The machine has no power, or there is no route to it. */
    UNREACHABLE(null),
    /** No program listens on the port. */
    ENDED("has exited"),
    /** A new daemon listens, but sends no heartbeats yet. */
    STARTING("is starting"),
    /** The daemon listens, but sends no heartbeats. */
    HUNG("does not respond");

    /** What the daemon does; null if that is unknown. */
    final @Nullable String description;

    UnreachableDaemonState(@Nullable String description) {
      this.description = description;
    }

    /**
     * Interprets the result of a probe.
     *
     * @param hasEnded whether the last reachable daemon is known to have exited
     * @param isListener whether a daemon of that node listens at all; otherwise only the end of its
     *     connections shows that it has exited
     */
    static UnreachableDaemonState of(Result result, boolean hasEnded, boolean isListener) {
      if (result == Result.NO_ANSWER) {
        return UNREACHABLE;
      }
      if (!hasEnded) {
        return HUNG;
      }
      return isListener && result == Result.ACCEPTED ? STARTING : ENDED;
    }

    /**
     * Returns whether a hung daemon was ended, as systemd does, so that a new one can start. The
     * new one has its own time.
     */
    boolean hasReplacedHungOne(@Nullable UnreachableDaemonState previous) {
      return previous == HUNG && (this == ENDED || this == STARTING);
    }

    /** Returns how long after its last heartbeat the daemon may return before its node is lost. */
    Duration returnTimeout(SiteConfiguration.Timeouts timeouts) {
      return switch (this) {
        case UNREACHABLE -> Duration.ZERO;
        case ENDED -> timeouts.restart();
        case STARTING -> timeouts.boot();
        case HUNG -> timeouts.unresponsive();
      };
    }
  }
}
