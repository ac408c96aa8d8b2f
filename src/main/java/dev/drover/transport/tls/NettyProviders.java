package dev.drover.transport.tls;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps Netty from loading Bouncy Castle, which Drover needs only to issue certificates. Before its
 * first TLS context, Netty reads a sample key, and prefers that library if it is on the class path.
 * Its jars are signed, so Java verifies them at each start and archives none of their classes.
 */
public final class NettyProviders {

  private static final List<String> PARTS = List.of("BcProv", "BcPkix", "BcTls");

  static {
    // Netty also encrypts its sample key, in 10,000 rounds. Drover puts no key into such a store.
    System.getProperties().putIfAbsent("keystore.pkcs12.keyPbeIterationCount", "1");
  }

  private NettyProviders() {}

  /**
   * Records in one copy of Netty that it has not found Bouncy Castle. Netty has no setting for
   * that.
   *
   * @param bouncyCastleUtil the class {@code BouncyCastleUtil} of this copy
   */
  public static void useOnlyJdk(Class<?> bouncyCastleUtil) {
    Throwable cause = new UnsupportedOperationException("Drover uses the providers of the JDK");
    try {
      for (String part : PARTS) {
        // Netty 4.2 has a nested class for each part; the 4.1 inside of Ratis has none.
        Class<?> owner =
            Stream.of(bouncyCastleUtil.getDeclaredClasses())
                .filter(nested -> nested.getSimpleName().equals(part))
                .findFirst()
                .orElse(bouncyCastleUtil);
        set(owner, "unavailabilityCause" + part, cause);
        set(owner, "attemptedLoading", true);
      }
    } catch (ReflectiveOperationException | RuntimeException otherVersion) {
      // Netty then searches for the library, which only takes longer.
    }
  }

  private static void set(Class<?> owner, String name, Object value)
      throws ReflectiveOperationException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    field.set(null, value);
  }
}
