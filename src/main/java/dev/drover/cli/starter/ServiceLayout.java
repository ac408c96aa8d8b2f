package dev.drover.cli.starter;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says what the resources of a starter are for.
 *
 * @param service the resource that an operator switches over
 * @param limited the resources that a choice of nodes applies to, of which the first waits for the
 *     services that it needs
 * @param promotable the clone whose promoted instance decides where the service runs, if any
 */
record ServiceLayout(String service, List<String> limited, @Nullable String promotable) {
  /** Describes a service that is one resource or group. */
  static ServiceLayout of(String service) {
    return new ServiceLayout(service, List.of(service), null);
  }
}
