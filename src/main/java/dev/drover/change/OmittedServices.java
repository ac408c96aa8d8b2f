package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the running services that a file omits, and that the cluster would therefore stop. */
final class OmittedServices {
  private OmittedServices() {}

  /**
   * Returns the harm, with a hint; empty if there is none.
   *
   * @param mayStop the resources that may be omitted, with their members
   */
  static Optional<String> find(
      Configuration before, Configuration after, Set<String> mayStop, ClusterWait cluster)
      throws IOException, InputException {
    Set<String> kept = after.allResources().map(ResourceConfig::id).collect(Collectors.toSet());
    before
        .allResources()
        .filter(each -> mayStop.contains(each.id()))
        .flatMap(ResourceConfig::selfAndDescendants)
        .forEach(each -> kept.add(each.id()));
    List<String> omitted =
        before
            .allResources()
            .filter(OmittedServices::isService)
            .map(ResourceConfig::id)
            .filter(name -> !kept.contains(name))
            .toList();
    if (omitted.isEmpty()) {
      return Optional.empty();
    }
    List<String> running =
        omitted.stream().filter(cluster.findActiveResources()::contains).toList();
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the file omits `%s`, which the cluster runs and would stop%nhint: correct the file, or add `--may-stop %s`"
                .formatted(
                    String.join("`, `", running), ShellCommand.quote(String.join(",", running))));
  }

  /** The checks judge whether the cluster can do without a fencing device. */
  private static boolean isService(ResourceConfig resource) {
    return resource.agent() == null
        ? resource.kind() == ResourceKind.BUNDLE
        : !resource.agent().isFenceDevice();
  }
}
