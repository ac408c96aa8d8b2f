package dev.drover.tidy;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.none;
import static net.bytebuddy.matcher.ElementMatchers.takesArgument;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.agent.builder.ResettableClassFileTransformer;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Makes other machines unreachable, and their names unknown, for the sockets of the tests' JVM.
 * Child processes and native code are not covered. The checks are copied into classes of the JDK,
 * so they can use no others.
 */
public final class NetworkGuard implements LauncherSessionListener {
  private static final AtomicBoolean IS_INSTALLED = new AtomicBoolean();

  private static final class Connection {
    @Advice.OnMethodEnter
    static void check(@Advice.Argument(2) InetAddress address) throws IOException {
      if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
        throw new NoRouteToHostException(address + ": tests may connect only to loopback");
      }
    }
  }

  private static final class Datagram {
    @Advice.OnMethodEnter
    static void check(@Advice.Argument(1) SocketAddress target) throws IOException {
      if (target instanceof InetSocketAddress socket
          && !socket.isUnresolved()
          && !socket.getAddress().isLoopbackAddress()) {
        throw new NoRouteToHostException(target + ": tests may send only to loopback");
      }
    }
  }

  private static final class Lookup {
    @Advice.OnMethodEnter
    static void check(@Advice.Argument(0) String host) throws IOException {
      String own = Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
      if (!host.equals("localhost") && !host.equals(own)) {
        throw new UnknownHostException(host + ": tests may not look up other machines");
      }
    }
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (IS_INSTALLED.compareAndSet(false, true)) {
      guard("sun.nio.ch.Net", named("connect").and(takesArguments(4)), Connection.class);
      guard(
          "sun.nio.ch.DatagramChannelImpl",
          named("send").and(takesArgument(1, SocketAddress.class)),
          Datagram.class);
      guard("java.net.InetAddress", named("getAddressesFromNameService"), Lookup.class);
    }
  }

  /** Changes the class at once, so that no transformer slows the loading of other classes. */
  private static void guard(String type, ElementMatcher<MethodDescription> method, Class<?> check) {
    try {
      Class.forName(type);
    } catch (ClassNotFoundException otherJdk) {
      throw new IllegalStateException("the tests cannot be kept from the network", otherJdk);
    }
    ResettableClassFileTransformer transformer =
        new AgentBuilder.Default()
            .disableClassFormatChanges()
            .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
            .with(AgentBuilder.Listener.StreamWriting.toSystemError().withErrorsOnly())
            .ignore(none())
            .type(named(type))
            .transform((builder, description, loader, module, domain) ->
                builder.visit(Advice.to(check).on(method)))
            .installOn(ByteBuddyAgent.install());
    ByteBuddyAgent.getInstrumentation().removeTransformer(transformer);
  }
}
