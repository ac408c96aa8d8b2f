package dev.drover.daemon;

import dev.drover.cli.Drover;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.transport.TestPorts;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs cluster members as separate processes, which can be killed with {@code kill -9}. */
final class MemberProcesses implements AutoCloseable {
  private static final Duration VALID = Duration.ofHours(1);
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private final Path folder;
  private final List<SiteConfiguration.Member> members = new ArrayList<>();
  private final Map<String, Process> processes = new LinkedHashMap<>();
  private List<String> archiveOptions = List.of();

  /** Creates the files of all members, but starts none. */
  MemberProcesses(Path folder, List<String> names) throws Exception {
    this.folder = folder;
    int port = TestPorts.reserve(2 * names.size());
    for (String name : names) {
      members.add(
          new SiteConfiguration.Member(
              name,
              List.of(new Address("127.0.0.1", port++)),
              new Address("127.0.0.1", port++),
              false));
    }
    CertificateIssuer issuer = new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
    Credential authority = issuer.createAuthority("fire", VALID.multipliedBy(2));
    PemFiles files = new PemFiles(folder);
    files.writeAuthority(authority.certificate());
    for (String name : names) {
      PeerIdentity peer = new PeerIdentity("fire", PeerRole.MEMBER, name);
      files.writeNode(name, issuer.issue(authority, peer, List.of("127.0.0.1"), VALID));
      Files.writeString(siteFile(name), SiteFileWriter.write(site(name, PeerRole.MEMBER)));
    }
    PeerIdentity ann = new PeerIdentity("fire", PeerRole.OPERATOR, "ann");
    files.writeNode("ann", issuer.issue(authority, ann, List.of(), VALID));
  }

  private Path siteFile(String name) {
    return folder.resolve(name + ".yaml");
  }

  private SiteConfiguration site(String name, PeerRole role) {
    return new SiteConfiguration(
        "fire",
        name,
        role,
        folder.resolve("data-" + name),
        members,
        new SiteConfiguration.TlsFiles(
            folder.resolve("authority.pem"),
            folder.resolve(name + ".pem"),
            folder.resolve(name + ".key")),
        SiteConfiguration.Heartbeat.DEFAULT,
        SiteConfiguration.ElectionTimeout.DEFAULT,
        SiteConfiguration.Timeouts.DEFAULT,
        SiteConfiguration.ResourceAgents.DEFAULT,
        List.of(),
        null,
        List.of(),
        null,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }

  /** Starts a member; its output is appended to {@code NAME.log}. */
  void start(String name) throws IOException {
    List<String> command = new ArrayList<>();
    // As in the launcher, the size of the metaspace prevents full collections during the start.
    command.addAll(
        List.of(
            JAVA,
            "-Xmx128m",
            "-XX:MetaspaceSize=128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Ddrover.home=" + System.getProperty("drover.home", ".")));
    if (archiveOptions.isEmpty()) {
      command.add("-XX:DumpLoadedClassList=" + classList(name));
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    } else {
      command.addAll(archiveOptions);
    }
    command.add(Drover.class.getName());
    command.addAll(List.of("daemon", "--site", siteFile(name).toString(), "--stop-within", "0"));
    processes.put(
        name,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile(name).toFile()))
            .start());
  }

  /** Archives the classes that a running member has loaded, which shortens all later starts. */
  void archiveClassesOf(String name) throws Exception {
    archiveOptions = ClassArchive.create(JAVA, classList(name), folder);
  }

  private Path classList(String name) {
    return folder.resolve(name + ".classes");
  }

  private Path logFile(String name) {
    return folder.resolve(name + ".log");
  }

  /** Kills a member with {@code kill -9}, and waits for its end. */
  void kill(String name) throws InterruptedException {
    processes.remove(name).destroyForcibly().waitFor();
  }

  /** Returns the processor time that a member has used since its last start. */
  Duration processorTime(String name) {
    return processes.get(name).info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Opens an operator's connections to the cluster. */
  CommandSession openSession() throws IOException {
    return new CommandClient(site("ann", PeerRole.OPERATOR)).open();
  }

  /** Returns the output of all members, without lines that repeat the one before. */
  String readLogs() throws IOException {
    StringBuilder said = new StringBuilder();
    for (SiteConfiguration.Member member : members) {
      said.append("--- ").append(member.name()).append('\n');
      if (Files.exists(logFile(member.name()))) {
        String previous = "";
        for (String line : Files.readAllLines(logFile(member.name()))) {
          if (!line.equals(previous)) {
            said.append(line).append('\n');
          }
          previous = line;
        }
      }
    }
    return said.toString();
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
  }
}
