package dev.drover.tidy;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Permission;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.junit.platform.commons.util.ExceptionUtils;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Makes other machines unreachable, and their names unknown, for the sockets of the tests' JVM.
 * Child processes and native code are not covered. Only Java 17 offers this hook by default.
 */
@SuppressWarnings("removal")
public final class NetworkGuard extends SecurityManager implements LauncherSessionListener {
  private static final int NAME_LOOKUP = -1;
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  /** Keeps the common pool's threads ordinary, which a security manager would restrict. */
  public static final class OrdinaryThreads implements ForkJoinPool.ForkJoinWorkerThreadFactory {
    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
      return ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
    }
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (Runtime.version().feature() == 17 && System.getSecurityManager() == null) {
      System.setProperty(
          "java.util.concurrent.ForkJoinPool.common.threadFactory",
          OrdinaryThreads.class.getName());
      suppressDeprecationWarning();
      System.setSecurityManager(this);
    }
  }

  /** Java 17 has no option for this, but it warns only once for each calling class. */
  @SuppressWarnings("unchecked")
  private static void suppressDeprecationWarning() {
    try {
      Field callers = Class.forName("java.lang.System$CallersHolder").getDeclaredField("callers");
      if (callers.trySetAccessible()) {
        ((Map<Class<?>, Boolean>) callers.get(null)).put(NetworkGuard.class, true);
      }
    } catch (ReflectiveOperationException otherImplementation) {
      // The warning is harmless.
    }
  }

  @Override
  public void checkConnect(String host, int port) {
    try {
      if (!host.matches("\\d+(\\.\\d+){3}|.*:.*")) {
        requireOwnName(host);
      } else if (port != NAME_LOOKUP) {
        requireOwnAddress(InetAddress.getByName(host));
      }
    } catch (IOException refused) {
      // The callers declare it, and the code under test handles it as it would in a real network.
      throw ExceptionUtils.throwAsUncheckedException(refused);
    }
  }

  private static void requireOwnName(String host) throws IOException {
    if (!host.equals("localhost") && !host.equals(Files.readAllLines(HOST_NAME).get(0))) {
      throw new UnknownHostException(host + ": tests may not look up other machines");
    }
  }

  private static void requireOwnAddress(InetAddress address) throws IOException {
    if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
      throw new NoRouteToHostException(address + ": tests may connect only to loopback");
    }
  }

  @Override
  public void checkPermission(Permission permission) {}

  @Override
  public void checkPermission(Permission permission, Object context) {}

  /** Skips the creation of a permission for each file, which takes time. */
  @Override
  public void checkRead(String file) {}

  @Override
  public void checkPackageAccess(String name) {}
}
