package dev.drover.format.configuration;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import java.util.List;
import java.util.function.LongConsumer;

/** Tells the process when a reader finds far more resources than real clusters have. */
public final class ConfigurationSize {
  /** Twice the largest cluster of the benchmarks. */
  public static final int MAX_USUAL_PRIMITIVES = 2000;

  private static volatile LongConsumer listener = primitives -> {};

  private ConfigurationSize() {}

  /** Sets what receives the number of primitives, on the reader's thread. */
  public static void whenUnusual(LongConsumer newListener) {
    listener = newListener;
  }

  /** Counts the primitives in the outermost resources of a configuration. */
  public static void check(List<ResourceConfig> resources) {
    long primitives =
        resources.stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .filter(resource -> resource.kind() == ResourceKind.PRIMITIVE)
            .count();
    if (primitives > MAX_USUAL_PRIMITIVES) {
      listener.accept(primitives);
    }
  }
}
