package dev.drover.client;

import dev.drover.protocol.TrialTime;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.protocol.socket.CommandSocket.EncodedResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The socket of the daemon on this machine, and the files of the operator who uses it. */
public record LocalRoute(CommandSocket socket, Path certificate, Path key) {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(70);

  /** Returns how long an operator waits for a response, on this route or over the network. */
  static Duration responseTimeout(String verb) {
    return TrialTime.extend(RESPONSE_TIMEOUT, verb);
  }

  /** Returns whether this user may read the operator's files. If not, the route is not used. */
  public boolean hasCredentials() {
    return Files.isReadable(key) && Files.isReadable(certificate);
  }

  /**
   * Sends a verb with its arguments, and waits for the response.
   *
   * @return null if the command was not sent, because no daemon admits this operator here
   * @throws IOException if there is no response; the command may have been carried out
   */
  public @Nullable EncodedResponse send(String verb, Map<String, String> arguments)
      throws IOException {
    return socket.send(certificate, verb, arguments, responseTimeout(verb));
  }
}
