package dev.drover.cli.training;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.cli.demo.FreePorts;
import dev.drover.client.CommandClient;
import dev.drover.daemon.MemberDaemon;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs three members in this process, on loopback, with all files and agents in one directory. */
final class TrainingCluster implements AutoCloseable {

  static final List<String> MEMBERS = List.of("a", "b", "c");

  private static final String LOOPBACK = "127.0.0.1";

  /** Long enough for a busy machine. */
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);

  private final Path folder;
  private final DaemonLogger logger;
  private final Map<String, MemberDaemon> daemons = new HashMap<>();

  /** Has ports for the messages, the replication and the metrics of each member. */
  private final int firstPort;

  /** Writes the files of a cluster, and starts nothing. */
  TrainingCluster(Path folder, DaemonLogger logger) throws IOException, GeneralSecurityException {
    this.folder = folder;
    this.logger = logger;
    this.firstPort = FreePorts.findConsecutive(3 * MEMBERS.size(), new Random());
    NewClusterNodes nodes = new NewClusterNodes("training", firstPort + MEMBERS.size());
    nodes.setNodeTimeout(NODE_TIMEOUT);
    for (String member : MEMBERS) {
      int port = firstPort + MEMBERS.indexOf(member);
      nodes.add("%s=%s:%d".formatted(member, LOOPBACK, port), PeerRole.MEMBER);
    }
    new ClusterFolder(folder.resolve("nodes")).create(nodes, Path.of("data"), 1);
    install("fence_training", folder.resolve("bin"));
    for (String member : MEMBERS) {
      install("service", ocfFolder(member).resolve("resource.d/training"));
    }
  }

  private static void install(String program, Path target) throws IOException {
    Path file = Files.createDirectories(target).resolve(program);
    Files.writeString(file, PackagedText.read(TrainingCluster.class, program));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  Path siteFile(String name) {
    return folder.resolve("nodes").resolve(name).resolve("site.yaml");
  }

  private Path ocfFolder(String member) {
    return siteFile(member).resolveSibling("ocf");
  }

  /** Returns the file that exists while the service runs on a member. */
  Path stateFile(String member) {
    return ocfFolder(member).resolve("running");
  }

  void start(String member) throws IOException, InputException {
    SiteConfiguration site = readSite(member);
    PlannerLoader rules =
        new PlannerLoader(
            BuiltInRules.path(), new TransitionPlannerLoader(site.timeouts().restart()), logger);
    daemons.put(
        member, new MemberDaemon(site, new TrainingEnvironment(site, logger), rules, logger));
  }

  /** Ends a daemon without moving its services. */
  void stop(String member) {
    MemberDaemon daemon = daemons.remove(member);
    if (daemon != null) {
      daemon.close();
    }
  }

  /** Returns a client that uses the socket of a member's daemon. */
  CommandClient localClient(String member) throws InputException {
    Path operator = siteFile(member + "/" + NewClusterNodes.OPERATOR);
    return new CommandClient(
        SiteFileReader.read(operator), CommandSocket.in(readSite(member).dataFolder()));
  }

  private SiteConfiguration readSite(String member) throws InputException {
    SiteConfiguration site = SiteFileReader.read(siteFile(member));
    SiteConfiguration.ResourceAgents agents =
        new SiteConfiguration.ResourceAgents(
            ocfFolder(member),
            folder.resolve("bin"),
            List.of(folder.resolve("bin")),
            site.resourceAgents().maxConcurrent(),
            site.resourceAgents().processCheckInterval());
    return new SiteConfiguration(
        site.cluster(),
        site.node(),
        site.role(),
        site.dataFolder(),
        site.members(),
        site.tls(),
        site.heartbeat(),
        site.electionTimeout(),
        site.timeouts(),
        agents,
        List.of(),
        null,
        List.of(),
        new Address(LOOPBACK, firstPort + 2 * MEMBERS.size() + MEMBERS.indexOf(member)),
        site.recordingLimits(),
        null);
  }

  @Override
  public void close() {
    MEMBERS.forEach(this::stop);
  }
}
