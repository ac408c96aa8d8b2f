package dev.drover.change;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceCheck;
import dev.drover.protocol.NameCheck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the health checks that {@code drover resource check} names. */
public final class CheckSelection {
  private CheckSelection() {}

  /**
   * Returns the checks of a resource and its members.
   *
   * @param name of the only check to return; null for all
   * @throws IllegalArgumentException if there is no such resource or check
   */
  public static List<ResourceCheck> select(
      Configuration configuration, String resource, @Nullable String name) {
    NameCheck.checkResource(configuration, resource);
    List<ResourceCheck> all =
        configuration.findResource(resource).stream().flatMap(ResourceCheck::within).toList();
    if (name == null) {
      return all;
    }
    NameCheck.check(
        "check", name, all.stream().map(each -> each.check().name()).distinct().toList());
    return all.stream().filter(each -> each.check().name().equals(name)).toList();
  }
}
