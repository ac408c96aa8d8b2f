package dev.drover.daemon.simulation;

import dev.drover.change.Polling;
import dev.drover.cli.Drover;
import dev.drover.client.ClusterAccess;
import dev.drover.client.CommandClient;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.rules.source.RuleFolder;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Simulated daemons for tests of the command line. Commands and daemons are real, and agents are
 * the scripts in a directory. The network, the replication and the time are simulated.
 */
public final class CommandCluster implements AutoCloseable {
  public static final String WITNESS = Setup.WITNESS;
  public static final String WORKER = "w1";

  /**
   * How far in the past the daemons' clocks start. Commands read {@code --at now} and {@code
   * --since 1h} from the real clock, so all events must lie shortly before the real time.
   */
  private static final Duration CLOCK_LAG = Duration.ofMinutes(25);

  /** The virtual time that passes before each command. */
  private static final Duration COMMAND_START = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Operators' site files name loopback ports from this one on. Nothing connects to them. */
  private static final int FIRST_PORT = 21000;

  private final Path folder;
  private final StringWriter log = new StringWriter();
  private final SimulatedCluster cluster;
  private final SimulatedAccess access;
  private final ScriptAgents scripts;
  private final SiteConfiguration memberSite;
  private final Credential authority;

  /**
   * Creates the agents of {@link TestScripts} and the administrator {@code ann}, but starts
   * nothing.
   *
   * @param nodes the names of the members, and optionally {@link #WITNESS} and {@link #WORKER}
   */
  public CommandCluster(String name, Path folder, String... nodes) throws Exception {
    this(createSetup(name, nodes), nodes[0], folder);
    cluster.scripts = scripts;
  }

  private CommandCluster(Setup setup, String member, Path folder) throws Exception {
    this.folder = folder;
    cluster = new SimulatedCluster(setup, line -> log.write(line + "\n"));
    cluster.startTime = Instant.now().minus(CLOCK_LAG);
    cluster.ruleLoader = compilingOnce(cluster.ruleLoader);
    access = new SimulatedAccess(cluster);
    memberSite = cluster.machine(member).site;
    authority = issuer().createAuthority(memberSite.cluster(), Duration.ofDays(100));
    new PemFiles(folder).writeAuthority(authority.certificate());
    addOperator("ann", OperatorRole.ADMINISTER);
    TestScripts.write(folder, "ocf/resource.d/test/service", TestScripts.SERVICE_AGENT);
    TestScripts.write(folder, "sbin/fence_ring", TestScripts.FENCE_AGENT);
    Files.createDirectories(folder.resolve("services"));
    scripts =
        new ScriptAgents(site("ann"), enabledUnitFile(), new DaemonLogger(new PrintWriter(log)));
  }

  /** Creates the machines of a cluster file, with simulated agents in place of the scripts. */
  public static CommandCluster withSimulatedAgents(String file, Path folder) throws Exception {
    Setup setup = Setup.of(1, GivenFile.at(file), Set.of());
    return new CommandCluster(setup, setup.nodeNames().get(0), folder);
  }

  /** Creates the machines of a setup, with simulated agents in place of the scripts. */
  public static CommandCluster withSimulatedAgents(Setup setup, Path folder) throws Exception {
    return new CommandCluster(setup, setup.nodeNames().get(0), folder);
  }

  public SimulatedCluster simulation() {
    return cluster;
  }

  /** Lets every request to the power switch fail from now on. */
  public void breakFencing() {
    cluster.powerSwitch.faults.add(PowerSwitch.Behaviour.FAILS);
  }

  /** Stops the chain that simulated validators follow. */
  public void haltChain() {
    cluster.chain.halts.add("");
  }

  private static Setup createSetup(String name, String... nodes) throws Exception {
    List<String> members = new ArrayList<>(List.of(nodes));
    Set<Setup.Feature> features = EnumSet.of(Setup.Feature.RECORDINGS);
    if (members.remove(WITNESS)) {
      features.add(Setup.Feature.WITNESS);
    }
    int workers = members.remove(WORKER) ? 1 : 0;
    return new Setup(1, members.size(), workers, features, GivenFile.ofNodes(name, members));
  }

  /** Lets the members share each compilation, which takes seconds. */
  private static PlannerLoader.RuleLoader compilingOnce(PlannerLoader.RuleLoader loader) {
    Map<String, TransitionPlanner> planners = new HashMap<>();
    return rules ->
        planners.computeIfAbsent(RuleFolder.read(rules).hash(""), hash -> loader.load(rules));
  }

  /** Returns the virtual time. */
  public Instant now() {
    return cluster.startTime.plusNanos(access.nanoTime());
  }

  private CertificateIssuer issuer() {
    return new CertificateIssuer(Clock.fixed(now(), ZoneOffset.UTC), new SecureRandom());
  }

  /** Creates the certificate of an operator, and the site file {@code NAME.yaml}. */
  public void addOperator(String name, OperatorRole role) throws Exception {
    PeerIdentity identity = new PeerIdentity(memberSite.cluster(), role.certificateRole(), name);
    new PemFiles(folder)
        .writeNode(
            name, issuer().issue(authority, identity, List.of("127.0.0.1"), Duration.ofDays(60)));
    Files.writeString(folder.resolve(name + ".yaml"), SiteFileWriter.write(site(name)));
  }

  /** Returns the site file of an operator. */
  public SiteConfiguration site(String operator) {
    return new SiteConfiguration(
        memberSite.cluster(),
        operator,
        PeerRole.OPERATOR,
        folder.resolve("data"),
        membersOnLoopback(),
        new SiteConfiguration.TlsFiles(
            folder.resolve("authority.pem"),
            folder.resolve(operator + ".pem"),
            folder.resolve(operator + ".key")),
        memberSite.heartbeat(),
        memberSite.electionTimeout(),
        memberSite.timeouts(),
        new SiteConfiguration.ResourceAgents(
            folder.resolve("ocf"),
            folder.resolve("init.d"),
            List.of(folder.resolve("sbin")),
            memberSite.resourceAgents().maxConcurrent(),
            Duration.ZERO),
        List.of(),
        null,
        memberSite.workerNodes(),
        null,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }

  /** Keeps a command that ignores its {@link ClusterAccess} from dialing a simulated address. */
  private List<SiteConfiguration.Member> membersOnLoopback() {
    List<SiteConfiguration.Member> members = new ArrayList<>();
    for (SiteConfiguration.Member member : memberSite.members()) {
      int port = FIRST_PORT + 2 * members.size();
      members.add(
          new SiteConfiguration.Member(
              member.name(),
              List.of(new Address("127.0.0.1", port)),
              new Address("127.0.0.1", port + 1),
              member.isWitness()));
    }
    return members;
  }

  /** Boots all machines, and waits until all daemons run and one of them leads. */
  public void start() throws InterruptedIOException {
    cluster.machines().forEach(machine -> machine.powerOn(Duration.ZERO));
    waitUntil(
        "all daemons run", () -> cluster.machines().stream().allMatch(SimulatedMachine::isRunning));
    waitUntil(
        "a member leads", () -> cluster.machines().stream().anyMatch(CommandCluster::isLeader));
    waitUntil(
        "all members vote",
        () -> cluster.setup.voterNames().stream().allMatch(cluster.raft::hasLatestLog));
  }

  private static boolean isLeader(SimulatedMachine machine) {
    return machine.member().map(ClusterMember::activeLeader).isPresent();
  }

  /** Runs {@code drover} with arguments that name a site file, and returns its exit code. */
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    access.pause(COMMAND_START);
    int exitCode = Drover.run(access, out, err, arguments);
    access.checkNoFailure();
    return exitCode;
  }

  /** Runs a command as an operator, and returns a line with its exit code, and then its output. */
  public String run(String operator, List<String> words) {
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of("--site", folder.resolve(operator + ".yaml").toString()));
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int exitCode = run(writer, writer, all.toArray(String[]::new));
    return exitCode + "\n" + out;
  }

  public ClusterAccess access() {
    return access;
  }

  public CommandClient client(String operator) {
    return new CommandClient(access, site(operator));
  }

  /** Lets virtual time pass until a condition is met. */
  public <E extends Exception> void waitUntil(String description, Polling.Condition<E> condition)
      throws E, InterruptedIOException {
    if (!Polling.await(access, TIMEOUT, condition)) {
      throw new AssertionError("waited " + TIMEOUT + " for: " + description + "\n" + log);
    }
  }

  /** Cuts the power of a machine. */
  public void powerOff(String node) {
    // A console may be running the simulation on another thread.
    synchronized (access) {
      cluster.machine(node).powerOff();
    }
  }

  /** Resets a machine. It then answers on the network, but does not start its daemon. */
  public void resetWithoutDaemon(String node) {
    cluster.machine(node).powerOff();
    cluster.machine(node).powerOn(Duration.ofDays(1));
  }

  /** Keeps the starts of a resource in progress until {@link #releaseStarts}. */
  public void holdStarts(String resource) {
    scripts.heldStarts.add(resource);
  }

  public void releaseStarts(String resource) {
    scripts.heldStarts.remove(resource);
  }

  /** Keeps the stops of a resource in progress until {@link #releaseStops}. */
  public void holdStops(String resource) {
    scripts.heldStops.add(resource);
  }

  public void releaseStops(String resource) {
    scripts.heldStops.remove(resource);
  }

  /** Keeps the checks of the configuration from running in any daemon. */
  public void holdChecks() {
    holdThreads("checks", "checks-spare");
  }

  /** Lets some threads of each daemon stand still, as if their next task never ended. */
  public void holdThreads(String... names) {
    cluster.machines().stream()
        .flatMap(machine -> Stream.ofNullable(machine.process()))
        .forEach(process -> process.threads.pauseThreads(names));
  }

  public void releaseThreads() {
    cluster.machines().stream()
        .flatMap(machine -> Stream.ofNullable(machine.process()))
        .forEach(process -> process.threads.resume());
  }

  /** Returns the file that lists the units which the machines start at boot. */
  public Path enabledUnitFile() {
    return folder.resolve("enabled-units");
  }

  /** Returns the log of all daemons. */
  public String log() {
    return log.toString();
  }

  /** Returns the log lines of unexpected exceptions. */
  public List<String> unexpectedErrors() {
    return log().lines().filter(line -> line.contains("internal error: ")).toList();
  }

  @Override
  public void close() {
    scripts.close();
    cluster.close();
    access.checkNoFailure();
  }
}
