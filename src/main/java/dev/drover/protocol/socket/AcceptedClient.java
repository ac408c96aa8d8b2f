package dev.drover.protocol.socket;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The server's side of one connection to a {@link CommandSocket}. Call its methods in order. */
public final class AcceptedClient implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final SocketConversation conversation;

  public AcceptedClient(SocketChannel channel) throws IOException {
    conversation = new SocketConversation(channel);
  }

  /** Receives the client's certificate in the PEM format, without checking it. */
  public byte[] receiveCertificate() throws IOException {
    return conversation.receive(TIMEOUT).get(0).getBytes(StandardCharsets.UTF_8);
  }

  /** Tells the client that it is admitted, and receives its command. */
  public CommandRequest admit(String operator) throws IOException {
    conversation.send(CommandSocket.GREETING, TIMEOUT);
    return CommandSocket.decodeRequest(operator, conversation.receive(TIMEOUT));
  }

  /** Whether the client has stopped waiting for the response to its command. */
  boolean hasLeft() {
    return conversation.isClosedByPeer();
  }

  /** Sends the response to the command. */
  public void respond(CommandResponse response) throws IOException {
    conversation.send(CommandSocket.encode(response), TIMEOUT);
  }

  @Override
  public void close() throws IOException {
    conversation.close();
  }
}
