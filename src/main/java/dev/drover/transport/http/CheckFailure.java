package dev.drover.transport.http;

import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Why a request has failed. The message becomes the reason of a failed monitor, which all operators
 * see, so it never quotes the server.
 */
final class CheckFailure extends IOException {
  private static final long serialVersionUID = 1L;

  private final String detail;

  /**
   * Creates a failure.
   *
   * @param detail more about the cause, for the journal of the node; may be empty
   */
  CheckFailure(String problem, String detail) {
    super(problem);
    this.detail = detail;
  }

  String detail() {
    return detail;
  }

  /** Describes an error of an open connection. */
  static CheckFailure of(Throwable error) {
    List<Throwable> causes =
        Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(20).toList();
    for (Throwable cause : causes) {
      if (cause instanceof CheckFailure failure) {
        return failure;
      } else if (cause instanceof NotSslRecordException) {
        // Its message quotes the response.
        return new CheckFailure(
            "TLS failed: the server does not speak TLS", "check the port, or use http://");
      }
    }
    boolean isTls = causes.stream().anyMatch(SSLException.class::isInstance);
    Throwable root = causes.get(causes.size() - 1);
    return new CheckFailure(
        isTls ? "TLS failed" : "the connection was lost",
        Objects.requireNonNullElse(root.getMessage(), ""));
  }
}
