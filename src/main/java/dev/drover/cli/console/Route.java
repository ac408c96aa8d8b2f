package dev.drover.cli.console;

import dev.drover.format.InputException;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A request that the console answers.
 *
 * @param path the part of the path that follows the token and its slash
 * @param role the role that the operator's certificate needs
 * @param maxConcurrent how many such requests are handled at the same time
 */
record Route(String method, String path, OperatorRole role, int maxConcurrent, Handler handler) {
  /** Answers a request that has passed all checks. */
  @FunctionalInterface
  interface Handler {
    Response handle(Parameters parameters) throws IOException, InputException;
  }

  /** The parameters in the query of a request. */
  record Parameters(Map<String, String> values) {
    /** Returns a parameter; null if it is missing or empty. */
    @Nullable String find(String name) {
      String value = values.get(name);
      return value == null || value.isEmpty() ? null : value;
    }

    /**
     * Returns a test for texts that contain the parameter {@code filter}, in any case, or equal
     * {@code name}.
     */
    Predicate<String> filter() {
      String name = find("name");
      String part = values.getOrDefault("filter", "").toLowerCase(Locale.ROOT);
      return name != null ? name::equals : text -> text.toLowerCase(Locale.ROOT).contains(part);
    }

    String require(String name) throws RejectedRequestException {
      String value = find(name);
      if (value == null) {
        throw new RejectedRequestException(400, "expected the parameter `" + name + "`");
      }
      return value;
    }
  }

  /** Reports why a request is not carried out, with an HTTP status. */
  static final class RejectedRequestException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    RejectedRequestException(int status, String message) {
      super(message);
      this.status = status;
    }

    int status() {
      return status;
    }
  }

  static Response object(JsonObjectWriter.MembersWriter members) {
    return json(JsonObjectWriter.toJsonLine(members));
  }

  static Response json(String text) {
    return new Response(200, "application/json", text);
  }
}
