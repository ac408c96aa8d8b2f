package dev.drover.executor;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Announces an IPv6 address of {@code IPaddr2} again. That agent can do so only for IPv4, so this
 * runs the program that its start uses.
 */
public final class Ipv6Announcer implements ResourceAgent {
  /** The meta attribute that makes a call an announcement. Its value is the number of packets. */
  public static final String PACKETS = "announced_packets";

  private final ResourceAgent agents;
  private final ProgramRunner programs;

  /** Creates an agent that leaves all other calls to the given one. */
  public Ipv6Announcer(ResourceAgent agents, ProgramRunner programs) {
    this.agents = agents;
    this.programs = programs;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    String packets = call.metaAttributes().get(PACKETS);
    String address = call.parameters().getOrDefault("ip", "");
    if (packets == null || !address.contains(":") || !Address.isIp(address)) {
      return agents.start(call, whenEnded);
    }
    Optional<String> sender = findSender();
    Optional<String> device = findInterface(address);
    if (sender.isEmpty() || device.isEmpty()) {
      return agents.start(call, whenEnded);
    }
    List<String> command =
        List.of(sender.get(), "-i", "200", "-c", packets, address, "128", device.get());
    return programs.start(
            Program.of(command, call.timeout()),
            result -> whenEnded.accept(AgentResult.fromProgramResult(call, result)))
        ::cancel;
  }

  private static Optional<String> findSender() {
    return Stream.of("/usr/libexec/heartbeat/send_ua", "/usr/lib/heartbeat/send_ua")
        .filter(file -> Files.isExecutable(Path.of(file)))
        .findFirst();
  }

  private static Optional<String> findInterface(String address) {
    try {
      return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.getByName(address)))
          .map(NetworkInterface::getName);
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }
}
