package dev.drover.protocol.socket;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.ResponseData;
import dev.drover.transport.tls.PemReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the {@link CommandSocketServer} of a member on this machine. A command that
 * needs neither TLS nor JSON starts several times faster.
 *
 * <p>Each command has its own connection: the client sends the operator's certificate, the server
 * {@link #GREETING}, the client the verb and its arguments, and the server the response.
 *
 * @param file the socket
 * @param greetingTimeout how long a suspended daemon may delay a command that another member could
 *     take
 */
public record CommandSocket(Path file, Duration greetingTimeout) {
  /** Admits a client. Another version of this protocol has another greeting. */
  static final List<String> GREETING = List.of("drover commands 1");

  /** Returns the socket in the data directory of a member. */
  public static CommandSocket in(Path dataDirectory) {
    return at(dataDirectory.resolve("commands.sock"));
  }

  /** Returns the socket with this path. */
  public static CommandSocket at(Path file) {
    return new CommandSocket(file, Duration.ofSeconds(2));
  }

  /**
   * A response whose data are not decoded yet, because decoding takes longer than the exchange.
   *
   * @param data JSON; empty for {@link ResponseData#EMPTY}, and null if the response has no data
   */
  public record EncodedResponse(int exitCode, String text, @Nullable String data) {
    /** Returns the response with its data. */
    public CommandResponse decode() throws IOException {
      CommandResponse response = withoutData();
      if (data == null) {
        return response;
      }
      try {
        return response.withData(
            data.isEmpty()
                ? ResponseData.EMPTY
                : MessageCodec.decodeResponseData(data.getBytes(StandardCharsets.UTF_8)));
      } catch (IOException invalid) {
        throw noResponse(invalid);
      }
    }

    public CommandResponse withoutData() {
      return new CommandResponse(0, exitCode, text);
    }
  }

  /**
   * Sends a command, and waits for the response.
   *
   * @return null if the command was not sent, because no daemon admits this operator here
   * @throws IOException if there is no response; the command may have been carried out
   */
  public @Nullable EncodedResponse send(
      Path certificate, String verb, Map<String, String> arguments, Duration timeout)
      throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        SocketConversation daemon = new SocketConversation(channel)) {
      if (!isAdmitted(channel, daemon, certificate)) {
        return null;
      }
      try {
        daemon.send(encode(verb, arguments), timeout);
        List<String> texts = daemon.receive(timeout);
        return new EncodedResponse(
            Integer.parseInt(texts.get(0)), texts.get(1), texts.size() == 2 ? null : texts.get(2));
      } catch (IOException | NumberFormatException | IndexOutOfBoundsException failure) {
        throw noResponse(failure);
      }
    }
  }

  private static IOException noResponse(Exception failure) {
    return new IOException(
        "no response from the daemon of this node: " + failure.getMessage(), failure);
  }

  private boolean isAdmitted(SocketChannel channel, SocketConversation daemon, Path certificate) {
    try {
      if (!channel.connect(UnixDomainSocketAddress.of(file))) {
        return false;
      }
      daemon.send(
          List.of(new String(PemReader.readFile(certificate), StandardCharsets.UTF_8)),
          greetingTimeout);
      return daemon.receive(greetingTimeout).equals(GREETING);
    } catch (IOException unavailable) {
      // The attempt over the network reports the cause, if it fails too.
      return false;
    }
  }

  private static List<String> encode(String verb, Map<String, String> arguments) {
    List<String> texts = new ArrayList<>(List.of(verb));
    for (Map.Entry<String, String> argument : arguments.entrySet()) {
      texts.add(argument.getKey());
      texts.add(argument.getValue());
    }
    return texts;
  }

  static CommandRequest decodeRequest(String operator, List<String> texts) throws IOException {
    if (texts.size() % 2 == 0) {
      throw new IOException("found an argument without a value");
    }
    Map<String, String> arguments = new LinkedHashMap<>();
    for (int i = 1; i < texts.size(); i += 2) {
      arguments.put(texts.get(i), texts.get(i + 1));
    }
    return new CommandRequest(0, operator, texts.get(0), arguments);
  }

  /** Returns the exit code, the text, and the data as JSON if there are any. */
  static List<String> encode(CommandResponse response) {
    String exitCode = Integer.toString(response.exitCode());
    ResponseData data = response.data();
    if (data == null) {
      return List.of(exitCode, response.text());
    }
    return List.of(
        exitCode,
        response.text(),
        data.equals(ResponseData.EMPTY)
            ? ""
            : new String(MessageCodec.encode(data), StandardCharsets.UTF_8));
  }
}
