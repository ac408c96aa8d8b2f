package dev.drover.transport;

import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.FrameCodec.ProtocolViolationException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLException;

/** Derives a {@link DisconnectReason} from an exception. */
final class ExceptionClassifier {
  /** The JDK has no exception type for a client without a certificate, only this message. */
  private static final String NO_CERTIFICATE_MESSAGE = "Empty client certificate chain";

  /** The message if the remote system closed a connection that had unread bytes. */
  private static final String RESET_MESSAGE = "Connection reset";

  private static final int MAX_DEPTH = 16;

  private ExceptionClassifier() {}

  static DisconnectReason reason(Throwable thrown) {
    DisconnectReason reason = DisconnectReason.FAILED;
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++, cause = cause.getCause()) {
      if (cause instanceof ProtocolViolationException violation) {
        return violation.reason();
      } else if (cause instanceof NotSslRecordException) {
        return DisconnectReason.PLAIN_TEXT;
      } else if (cause instanceof SslHandshakeTimeoutException) {
        return DisconnectReason.HANDSHAKE_TIMEOUT;
      } else if (cause instanceof GeneralSecurityException) {
        return DisconnectReason.UNTRUSTED;
      } else if (String.valueOf(cause.getMessage()).contains(NO_CERTIFICATE_MESSAGE)) {
        return DisconnectReason.NO_CERTIFICATE;
      } else if (String.valueOf(cause.getMessage()).startsWith(RESET_MESSAGE)) {
        return DisconnectReason.CLOSED_BY_REMOTE;
      } else if (cause instanceof ClosedChannelException && reason == DisconnectReason.FAILED) {
        // a port probe, for example, connects and closes without sending anything
        reason = DisconnectReason.CLOSED_BY_REMOTE;
      } else if (cause instanceof SSLException) {
        reason = DisconnectReason.TLS;
      }
    }
    return reason;
  }

  /** Returns the message of the innermost cause, which the outer ones only repeat. */
  static String detail(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; depth < MAX_DEPTH && cause.getCause() != null; depth++) {
      cause = cause.getCause();
    }
    return cause instanceof ProtocolViolationException || cause instanceof ConnectException
        ? String.valueOf(cause.getMessage())
        : cause.getClass().getSimpleName() + ": " + cause.getMessage();
  }
}
