package dev.drover.protocol.socket;

import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.Function;

/**
 * Gives prepared responses at a {@link CommandSocket}, so that the training of the class archive
 * can run commands without a daemon. It admits every client, and carries out nothing.
 */
public final class TrainingSocketServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Function<CommandRequest, CommandResponse> responses;
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  /**
   * Starts to answer, one client at a time.
   *
   * @throws IOException if the socket cannot be created, for example because its path is too long
   */
  public TrainingSocketServer(
      CommandSocket socket, Function<CommandRequest, CommandResponse> responses)
      throws IOException {
    this.responses = responses;
    try {
      server.bind(UnixDomainSocketAddress.of(socket.file()));
    } catch (IOException failure) {
      server.close();
      throw failure;
    }
    DaemonThreads.start("training-commands", this::serve);
  }

  private void serve() {
    try (server) {
      while (true) {
        try (SocketChannel channel = server.accept();
            SocketConversation client = new SocketConversation(channel)) {
          client.receive(TIMEOUT);
          client.send(CommandSocket.GREETING, TIMEOUT);
          CommandRequest request = CommandSocket.decodeRequest("training", client.receive(TIMEOUT));
          client.send(CommandSocket.encode(responses.apply(request)), TIMEOUT);
        }
      }
    } catch (IOException closed) {
      // Further commands fail, and only load fewer classes.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
