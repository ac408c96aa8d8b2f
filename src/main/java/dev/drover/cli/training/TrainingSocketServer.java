package dev.drover.cli.training;

import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.socket.AcceptedClient;
import dev.drover.protocol.socket.CommandSocket;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.function.Function;

/**
 * Gives prepared responses at a {@link CommandSocket}, so that the training of the class archive
 * can run commands without a daemon. It admits every client, and carries out nothing.
 */
public final class TrainingSocketServer implements AutoCloseable {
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
            AcceptedClient client = new AcceptedClient(channel)) {
          client.receiveCertificate();
          client.respond(responses.apply(client.admit("training")));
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
