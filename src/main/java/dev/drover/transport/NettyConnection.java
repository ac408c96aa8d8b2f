package dev.drover.transport;

import dev.drover.transport.peer.PeerIdentity;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** A connection over a Netty channel that limits the bytes waiting to be sent. */
final class NettyConnection implements Connection {
  private static final AtomicLong LAST_NUMBER = new AtomicLong();

  private final String id;
  private final PeerIdentity peer;
  private final Instant certificateTime;
  private final InetSocketAddress listenAddress;
  private final Channel channel;
  private final ConnectionLimits limits;
  private final AtomicLong queuedBytes = new AtomicLong();

  NettyConnection(
      PeerIdentity peer,
      Instant certificateTime,
      InetSocketAddress listenAddress,
      Channel channel,
      ConnectionLimits limits) {
    this.id = peer.name() + "#" + LAST_NUMBER.incrementAndGet();
    this.peer = peer;
    this.certificateTime = certificateTime;
    this.listenAddress = listenAddress;
    this.channel = channel;
    this.limits = limits;
  }

  @Override
  public PeerIdentity peer() {
    return peer;
  }

  @Override
  public Instant certificateTime() {
    return certificateTime;
  }

  @Override
  public String remoteHost() {
    return remoteHost(channel);
  }

  /** Returns the remote IP address of a channel, or an empty text if the channel has ended. */
  static String remoteHost(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress()
        : "";
  }

  @Override
  public InetSocketAddress listenAddress() {
    return listenAddress;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public boolean send(Frame frame) {
    int payloadBytes = frame.payload().length;
    if (payloadBytes > limits.maxPayloadBytes()) {
      throw new IllegalArgumentException(
          "a payload of %s bytes: expected at most %s"
              .formatted(payloadBytes, limits.maxPayloadBytes()));
    }
    long frameBytes = (long) FrameCodec.LENGTH_BYTES + FrameCodec.HEADER_BYTES + payloadBytes;
    if (!channel.isActive() || !reserveQueueSpace(frameBytes)) {
      return false;
    }
    channel.writeAndFlush(frame).addListener(done -> queuedBytes.addAndGet(-frameBytes));
    return true;
  }

  private boolean reserveQueueSpace(long frameBytes) {
    long limit = limits.maxQueuedBytes() - frameBytes;
    return queuedBytes.getAndUpdate(bytes -> bytes <= limit ? bytes + frameBytes : bytes) <= limit;
  }

  @Override
  public void setReadingEnabled(boolean enabled) {
    channel.config().setAutoRead(enabled);
  }

  @Override
  public void close() {
    // the threads of a closed channel may have ended
    if (channel.isOpen()) {
      ConnectionChannelHandler.close(channel);
    }
  }

  @Override
  public String toString() {
    return id + " " + peer.uri();
  }
}
