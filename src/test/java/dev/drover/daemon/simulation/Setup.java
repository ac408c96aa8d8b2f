package dev.drover.daemon.simulation;

import dev.drover.model.config.Configuration;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SitePeriods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines and the configuration of a simulated cluster. Members are {@code n1}, {@code n2} and
 * so on, worker nodes {@code w1} and so on, and the witness is {@code q}.
 *
 * @param seed determines all delays
 * @param file names the members and resources instead; null if the features describe them
 */
public record Setup(
    long seed, int members, int workers, Set<Feature> features, @Nullable GivenFile file) {
  /** What a cluster has besides the service {@code web}, which prefers the last node. */
  public enum Feature {
    WITNESS,
    TWO_LINKS,
    /** The group of {@code disk} and {@code app}. */
    GROUP,
    /** The service {@code spare}, which never shares a node with {@code web}. */
    ANTI_COLOCATION,
    /** The promotable clone of {@code db}, and {@code address} on its promoted instance. */
    PROMOTABLE,
    /** Starts, promotions and stops take up to 12 s. */
    SLOW_AGENTS,
    /** Watchdogs replace the fencing device. */
    WATCHDOGS,
    /** The fencing device waits for 25 s. */
    DEVICE_DELAY,
    /** Fencing the node of {@code web} waits for 15 s if there is no majority. */
    PRIORITY_DELAY,
    /** Fencing leaves a machine off. */
    FENCING_OFF,
    /** A member fences only if it reaches the power switch. */
    NETWORK_CHECK,
    /** Each 40 entries are followed by a snapshot. */
    SNAPSHOTS,
    /** The priority delay ends when the power switch reports that the node is off. */
    POWER_CHECK,
    /** Each sync of the log takes up to 200 ms. */
    SLOW_DISKS,
    /** Members record their decisions, and each recording is replayed. No seed draws this. */
    RECORDINGS,
    /** The first worker node is a remote node. */
    REMOTE_NODE,
    /** A lost connection to the remote node stays stopped for 30 s. */
    RECONNECT_INTERVAL,
    /** The last worker node is a guest node in the resource {@code vm}. */
    GUEST_NODE,
    /** The resource {@code vm} moves by live migration. */
    LIVE_MIGRATION,
    /** The machines {@link #SPARES} can be added as nodes. */
    SPARE_MACHINES,
    /**
     * The settings of {@code scenarios/validator-pair}: the groups {@code peer} of {@code vip1} and
     * {@code web}, and {@code citizen} of {@code vip2} and {@code spare}, which never share a node;
     * stickiness, a migration threshold, slow monitors, and a fencing device for each node.
     */
    VALIDATOR,
    /** The clone of {@code worker} is ordered after that of {@code queue}, without interleaving. */
    ORDERED_CLONES,
    /** A policy disables the safety rules that have nodes fenced: see {@link UnsafePolicy}. */
    NO_FENCING_RULES,
    /** A policy disables the safety rules that order actions. */
    NO_ORDERING_RULES,
    /** Only a health check notices a failure of {@code web}, and {@code db} has role commands. */
    CHECKS,
    /** With {@link #CHECKS}, {@code db} needs no notifications, so its spare waits for no start. */
    READY_SPARES,
    /** {@code web} is a systemd unit. */
    UNIT,
    /** With {@link #UNIT}, {@code web} has the option {@code x-drover-refuse-foreign-starts}. */
    GUARDED_UNIT,
    /** With {@link #WATCHDOGS}, the device stays, and the watchdog is the second fencing level. */
    WATCHDOG_LEVEL,
    /** The sites are those of {@code cluster init --node-timeout 20s}. */
    NODE_TIMEOUT,
    /**
     * The fence agent works as {@code fence_ipmilan} does: it asks for the status, cuts the power,
     * and restores it 2 s later. It repeats each command for 20 s while the device is unreachable.
     */
    RETRYING_DEVICE,
    /**
     * With {@link #RETRYING_DEVICE}, the power goes off as late as the manual permits for a pair.
     */
    LATE_DEVICE,
    /** There is no fencing, and every service has the option {@code x-drover-safe-to-run-twice}. */
    SAFE_TWICE,
    /** Members rehearse failovers and commit empty entries, which takes many decisions. */
    WARM_UP,
    /** The faults of a file's story are no ordinary events: see {@link SigningCheck}. */
    ANY_FAULTS,
    /** The file is applied without its handover, so that its signer can sign twice. */
    NO_HANDOVER,
    /** With {@link #UNIT}, {@code web} has the default guard, which is otherwise turned off. */
    DEFAULT_GUARD,
    /**
     * The members take each other for release 0.7.0, so a pair fences in turns. No seed draws this.
     */
    TURNS
  }

  /** Members whose names come before and after those of the others, a witness and a worker node. */
  static final List<String> SPARES = List.of("m1", "p1", "r", "v1");

  public static final String WITNESS = "q";
  public static final String PASSWORD = "hunter22";
  public static final String VM = "vm";
  static final Address POWER_SWITCH = new Address("10.9.0.1", 623);

  public Setup {
    features = Collections.unmodifiableSet(new TreeSet<>(features));
  }

  public Setup(long seed, int members, int workers, Set<Feature> features) {
    this(seed, members, workers, features, null);
  }

  public static Setup of(long seed, GivenFile file, Set<Feature> features) {
    return new Setup(seed, file.nodeNames().size(), 0, features, file);
  }

  public static Setup of(int members, int workers, Feature... features) {
    return new Setup(1, members, workers, Set.of(features));
  }

  Setup with(Feature feature) {
    Set<Feature> extended = new TreeSet<>(features);
    extended.add(feature);
    return new Setup(seed, members, workers, extended, file);
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  /** Returns the signer whose votes are simulated. */
  public Optional<SignerSettings> signer() {
    return file == null ? Optional.empty() : file.signer();
  }

  int links() {
    return has(Feature.TWO_LINKS) ? 2 : 1;
  }

  public boolean isPair() {
    return members == 2 && !has(Feature.WITNESS);
  }

  /** Whether both members of a pair may take over without fencing. */
  boolean mayHaveTwoHistories() {
    return file == null ? has(Feature.SAFE_TWICE) : isPair() && !file.markedServices().isEmpty();
  }

  public List<String> memberNames() {
    return file == null ? numbered("n", members).toList() : file.nodeNames();
  }

  /** Returns the members and the witness. */
  List<String> voterNames() {
    return Stream.concat(
            memberNames().stream(), has(Feature.WITNESS) ? Stream.of(WITNESS) : Stream.of())
        .toList();
  }

  /** Returns the nodes that run resources. */
  public List<String> nodeNames() {
    return Stream.concat(memberNames().stream(), numbered("w", workers)).toList();
  }

  public List<String> machineNames() {
    return Stream.concat(voterNames().stream(), numbered("w", workers)).toList();
  }

  boolean isGuest(String machine) {
    return has(Feature.GUEST_NODE) && machine.equals("w" + workers);
  }

  /** Returns the remote and guest nodes, which are also the names of their connections. */
  List<String> connections() {
    return numbered("w", workers)
        .filter(name -> isGuest(name) || (has(Feature.REMOTE_NODE) && name.equals("w1")))
        .toList();
  }

  private static Stream<String> numbered(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number);
  }

  /** Returns the primitives that run on one node at most. */
  List<String> singleServices() {
    List<String> services = new ArrayList<>(List.of("web"));
    if (has(Feature.GROUP)) {
      services.addAll(List.of("disk", "app"));
    }
    if (has(Feature.VALIDATOR)) {
      services.addAll(List.of("vip1", "vip2", "spare"));
    } else if (has(Feature.ANTI_COLOCATION)) {
      services.add("spare");
    }
    if (has(Feature.SAFE_TWICE)) {
      services.add("proxy");
    }
    if (has(Feature.PROMOTABLE)) {
      services.add("address");
    }
    return services;
  }

  /** Returns the primitives that run on every node. */
  List<String> clonedServices() {
    List<String> services = new ArrayList<>();
    if (has(Feature.PROMOTABLE)) {
      services.add("db");
    }
    if (has(Feature.ORDERED_CLONES)) {
      services.addAll(List.of("queue", "worker"));
    }
    return services;
  }

  boolean isCloned(String service) {
    return file == null ? clonedServices().contains(service) : file.isCloned(service);
  }

  boolean setsPromotionScore(String service) {
    return file == null
        ? service.equals("db") && !has(Feature.CHECKS)
        : file.setsPromotionScore(service);
  }

  List<String> services() {
    return Stream.concat(singleServices().stream(), clonedServices().stream()).toList();
  }

  List<String> spares() {
    return has(Feature.SPARE_MACHINES) ? SPARES : List.of();
  }

  String host(String machine, int link) {
    return host(machine, link, 0);
  }

  private String host(String machine, int link, int network) {
    return "10.%d.%d.%d"
        .formatted(
            link,
            network,
            SPARES.contains(machine)
                ? 100 + SPARES.indexOf(machine)
                : machineNames().indexOf(machine) + 1);
  }

  private static boolean isWitness(String name) {
    return name.equals(WITNESS) || name.equals("r");
  }

  private PeerRole roleOf(String name) {
    if (isWitness(name)) {
      return PeerRole.WITNESS;
    }
    if (numbered("w", workers).anyMatch(name::equals)) {
      return PeerRole.WORKER;
    }
    return file != null || name.matches("[mnp]\\d+") ? PeerRole.MEMBER : PeerRole.WORKER;
  }

  private SitePeriods periods() {
    return file == null
        ? SitePeriods.of(Duration.ofSeconds(has(Feature.NODE_TIMEOUT) ? 20 : 1))
        : new SitePeriods(
            file.site().heartbeat(), file.site().electionTimeout(), file.site().timeouts());
  }

  SiteConfiguration site(String name, Path data) {
    SiteConfiguration.ResourceAgents agents = SiteConfiguration.ResourceAgents.DEFAULT;
    SitePeriods periods = periods();
    Duration processCheckInterval =
        file == null ? Duration.ZERO : file.site().resourceAgents().processCheckInterval();
    boolean checksNetwork =
        has(Feature.NETWORK_CHECK)
            || (file != null && isPair() && !file.site().networkCheckAddresses().isEmpty());
    return new SiteConfiguration(
        file == null ? "ring" : file.option(Configuration.CLUSTER_NAME, "ring"),
        name,
        roleOf(name),
        data,
        voterNames().stream().map(voter -> member(voter, 0)).toList(),
        new SiteConfiguration.TlsFiles(data, data, data),
        periods.heartbeat(),
        periods.election(),
        periods.grace(),
        new SiteConfiguration.ResourceAgents(
            data, data, List.of(), agents.maxConcurrent(), processCheckInterval),
        checksNetwork ? List.of(POWER_SWITCH) : List.of(),
        has(Feature.WATCHDOGS) ? data.getRoot() : null,
        numbered("w", workers).toList(),
        null,
        has(Feature.RECORDINGS)
            ? SiteConfiguration.RecordingLimits.DEFAULT
            : SiteConfiguration.RecordingLimits.OFF,
        null);
  }

  SiteConfiguration.Member member(String name, int network) {
    return new SiteConfiguration.Member(
        name,
        IntStream.range(0, links())
            .mapToObj(
                link -> new Address(host(name, link, network), SiteConfiguration.DEFAULT_PORT))
            .toList(),
        new Address(host(name, 0, network), SiteConfiguration.DEFAULT_REPLICATION_PORT),
        isWitness(name));
  }

  /** Returns the cluster file. */
  public String configuration() {
    return new ClusterFile(this).text();
  }
}
