package dev.drover.transport.http;

import dev.drover.model.config.CheckConfig;
import dev.drover.transport.http.EndpointClient.Outcome;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One request of a check, with its response. On the event loop only, except for {@link #fail}. */
@SuppressWarnings("FutureReturnValueIgnored") // Failures arrive as events of the channel.
final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
  /** After this much of a body that the check does not need, its end is not awaited. */
  private static final int MAX_UNNEEDED_BYTES = 8 << 20;

  /** How much is kept of a body that only people read. */
  private static final int MAX_EXCERPT_BYTES = 4096;

  private static final int MAX_HEADER_BYTES = 256 << 10;

  final CompletableFuture<Outcome> result = new CompletableFuture<>();

  private final CheckConfig check;
  private final ResponseBody body;

  /** The final response; null until its headers have arrived. */
  private volatile @Nullable HttpResponse response;

  /** What has not happened yet, for a request that ends too early. */
  private volatile String missingStep =
      "the lookup of the host's name, or the preparation of TLS, has not finished";

  Exchange(CheckConfig check) {
    this.check = check;
    body = new ResponseBody(check);
  }

  void connecting() {
    missingStep = "the server has not accepted the connection";
  }

  /**
   * Sends the request over a new connection.
   *
   * @param tls null for plain HTTP
   */
  void send(Channel channel, HttpRequest request, @Nullable SslHandler tls) {
    String waitsForResponse = "the server has accepted the connection, but has sent no status";
    missingStep = tls == null ? waitsForResponse : "the TLS handshake has not finished";
    HttpDecoderConfig tolerance =
        new HttpDecoderConfig()
            .setStrictLineParsing(false)
            .setAllowDuplicateContentLengths(true)
            .setMaxInitialLineLength(MAX_HEADER_BYTES)
            .setMaxHeaderSize(MAX_HEADER_BYTES);
    channel.pipeline().addLast(new HttpClientCodec(tolerance, false, false), this);
    if (tls != null) {
      channel.pipeline().addFirst(tls);
      tls.handshakeFuture()
          .addListener(handshake -> {
            if (handshake.isSuccess()) {
              missingStep = waitsForResponse;
            } else {
              fail(CheckFailure.of(new SSLException(handshake.cause())));
            }
          });
    }
    channel.writeAndFlush(request);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part.decoderResult().isFailure()) {
      fail(describeInvalid(part.decoderResult().cause()));
      return;
    }
    if (part instanceof HttpResponse headers && headers.status().code() >= 200) {
      response = headers;
      missingStep = "the headers have arrived, but not the whole body";
    }
    HttpResponse received = response;
    if (received != null && part instanceof HttpContent content) {
      readBody(received.status().code(), content);
    }
  }

  /** The messages of the decoder quote the response. */
  private CheckFailure describeInvalid(Throwable cause) {
    if (cause instanceof PrematureChannelClosureException) {
      return incomplete();
    }
    return cause instanceof TooLongFrameException
        ? new CheckFailure("the headers exceed " + MAX_HEADER_BYTES + " bytes", "")
        : new CheckFailure(
            "the response is not valid HTTP", "check the port, and whether it needs https://");
  }

  private void readBody(int status, HttpContent content) {
    boolean isAccepted = check.acceptsStatus(status);
    body.add(content.content().nioBuffer());
    boolean hasEnded =
        content instanceof LastHttpContent
            || (!isAccepted && body.length() > MAX_EXCERPT_BYTES)
            || (!body.isNeeded() && body.length() > MAX_UNNEEDED_BYTES);
    if (hasEnded && isAccepted) {
      result.complete(new Outcome(null, "HTTP status " + status, body.text(), body.isTooLarge()));
    } else if (hasEnded) {
      failIfStatusIsRejected();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(incomplete());
  }

  private CheckFailure incomplete() {
    return new CheckFailure("the connection ended without a complete response", missingStep);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail(CheckFailure.of(cause));
  }

  void expire() {
    fail(new CheckFailure("no response within " + check.timeout().toMillis() + " ms", missingStep));
  }

  /** Ends the request. A status that is not accepted says more than whatever has followed it. */
  void fail(CheckFailure failure) {
    failIfStatusIsRejected();
    result.complete(new Outcome(failure.getMessage(), failure.detail(), body.text()));
  }

  private void failIfStatusIsRejected() {
    HttpResponse received = response;
    if (received != null && !check.acceptsStatus(received.status().code())) {
      result.complete(
          new Outcome("HTTP status " + received.status().code(), explain(received), body.text()));
    }
  }

  private static String explain(HttpResponse rejected) {
    String location = rejected.headers().get("Location");
    int status = rejected.status().code();
    if (status / 100 == 3 && location != null) {
      // The query of a redirect to a login often contains a token.
      return "a redirect to `%s`; check that URL instead, or add %d to `status`"
          .formatted(location.replaceFirst("[?#;].*", ""), status);
    }
    return status == 401
        ? "the server wants other credentials; check `user` and `password`, or `token`"
        : "";
  }
}
