package dev.drover.protocol;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Sends a record as the text of a response that only programs read. */
public final class JsonResponse {
  private JsonResponse() {}

  public static CommandResponse of(Record content) {
    return CommandResponse.ok(new String(MessageCodec.toJson(content), StandardCharsets.UTF_8));
  }

  /** Returns the content of a response; empty if it is a rejection, or has another form. */
  public static <T extends Record> Optional<T> read(CommandResponse response, Class<T> type) {
    try {
      return response.succeeded()
          ? Optional.of(
              MessageCodec.fromJson(response.text().getBytes(StandardCharsets.UTF_8), type))
          : Optional.empty();
    } catch (IOException invalid) {
      return Optional.empty();
    }
  }
}
