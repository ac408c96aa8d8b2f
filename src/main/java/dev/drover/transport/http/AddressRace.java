package dev.drover.transport.http;

import dev.drover.transport.SocketAddresses;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Connects to the first address of a host that accepts, as RFC 8305 describes: the next address is
 * tried when one refuses, or stays silent for a moment. On the event loop only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Listeners receive the results.
final class AddressRace {
  private static final Duration ATTEMPT_DELAY = Duration.ofMillis(250);
  private static final int MAX_ADDRESSES = 16;

  private final EventLoopGroup loop;
  private final List<InetSocketAddress> addresses;
  private final Consumer<Channel> onConnected;
  private final Consumer<CheckFailure> onFailed;
  private final List<Channel> attempts = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private boolean isOver;

  AddressRace(
      EventLoopGroup loop,
      List<InetAddress> hosts,
      int port,
      Consumer<Channel> onConnected,
      Consumer<CheckFailure> onFailed) {
    this.loop = loop;
    this.addresses =
        hosts.stream().limit(MAX_ADDRESSES).map(host -> new InetSocketAddress(host, port)).toList();
    this.onConnected = onConnected;
    this.onFailed = onFailed;
  }

  void start() {
    attempt(0);
  }

  /** Closes all connections, including the one that has won. */
  void close() {
    isOver = true;
    attempts.stream().filter(Channel::isRegistered).forEach(Channel::close);
  }

  private void attempt(int index) {
    if (isOver || index != attempts.size() || index == addresses.size()) {
      return;
    }
    Bootstrap bootstrap = new Bootstrap().group(loop).channelFactory(NioSocketChannel::new);
    bootstrap.disableResolver().handler(new ChannelInboundHandlerAdapter());
    ChannelFuture connection = bootstrap.connect(addresses.get(index));
    attempts.add(connection.channel());
    connection.addListener(done -> attemptEnded(connection));
    if (index + 1 < addresses.size()) {
      loop.schedule(() -> attempt(index + 1), ATTEMPT_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void attemptEnded(ChannelFuture connection) {
    if (isOver) {
      return;
    }
    if (connection.isSuccess()) {
      isOver = true;
      attempts.stream()
          .filter(other -> other.isRegistered() && !other.equals(connection.channel()))
          .forEach(Channel::close);
      onConnected.accept(connection.channel());
      return;
    }
    String error = Objects.requireNonNullElse(connection.cause().getMessage(), "cannot connect");
    InetSocketAddress address = addresses.get(attempts.indexOf(connection.channel()));
    errors.add(SocketAddresses.reformatIn(error, address));
    if (errors.size() == addresses.size()) {
      onFailed.accept(
          new CheckFailure(errors.get(0), String.join("; ", errors.subList(1, errors.size()))));
    } else {
      attempt(attempts.size());
    }
  }
}
