package dev.drover.verification.settings;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds bundles, and keys of them, that do not reach the container engine. */
final class BundleCheck {
  private static final List<String> NETWORK_KEYS =
      List.of("add-host", "control-port", "host-interface", "host-netmask", "ip-range-start");
  private static final List<String> PORT_KEYS = List.of("id", "internal-port", "port", "range");
  private static final List<String> STORAGE_KEYS =
      List.of("id", "options", "source-dir", "source-dir-root", "target-dir");

  /** The keys that are read only beside another one. */
  private static final Map<String, String> NEEDED_KEYS =
      Map.of(
          "host-interface",
          "ip-range-start",
          "host-netmask",
          "ip-range-start",
          "internal-port",
          "port");

  /** The keys that are not read beside another one. */
  private static final Map<String, String> OVERRIDING_KEYS =
      Map.of("range", "port", "source-dir-root", "source-dir");

  private final ResourceConfig bundle;
  private final List<Finding> findings = new ArrayList<>();

  private BundleCheck(ResourceConfig bundle) {
    this.bundle = bundle;
  }

  /** Checks a resource if it is a bundle. */
  static Stream<Finding> check(ResourceConfig resource) {
    ContainerConfig container = resource.container();
    return container == null ? Stream.empty() : new BundleCheck(resource).checkContainer(container);
  }

  private Stream<Finding> checkContainer(ContainerConfig container) {
    checkKeys("network", container.network().keySet(), NETWORK_KEYS);
    container.ports().forEach(port -> checkKeys("ports", port.keySet(), PORT_KEYS));
    container.storage().forEach(mount -> checkKeys("storage", mount.keySet(), STORAGE_KEYS));
    if (container.firstAddress() == null) {
      checkWithoutAddresses(container);
    } else if (!container.addsHostEntries()) {
      findings.add(
          Finding.ofResource(
                  IneffectiveSettings.WITHOUT_EFFECT,
                  bundle.id(),
                  "despite `add-host: false`, the engine gets the names of all replicas, as `--hosts-entry`",
                  "")
              .withRemedy("remove the key, so that the engine gets `--add-host`")
              .at(Finding.Part.KEY, "add-host"));
    }
    return findings.stream();
  }

  private void checkWithoutAddresses(ContainerConfig container) {
    if (container.hasControlPort() && container.replicasPerHost() > 1) {
      add(
          "replicas-per-host",
          "the replicas would share the host's `control-port`",
          "set `ip-range-start`");
    } else if (!container.hasControlPort() && !bundle.members().isEmpty()) {
      findings.add(
          Finding.ofResource(
                  IneffectiveSettings.WITHOUT_EFFECT,
                  bundle.id(),
                  "this bundle has a resource inside, but neither `control-port` nor `ip-range-start`",
                  "it never starts")
              .withSeverity(Severity.BROKEN)
              .withRemedy(
                  "let the container start the service itself, and remove the resource from the bundle"));
    }
  }

  private void checkKeys(String section, Set<String> keys, List<String> known) {
    for (String key : keys) {
      String needed = NEEDED_KEYS.get(key);
      String overriding = OVERRIDING_KEYS.get(key);
      if (!known.contains(key)) {
        add(
            key,
            "`%s` has no such key".formatted(section),
            Objects.requireNonNullElse(
                SpellingSuggestion.hint(key, known), "use only " + String.join(", ", known)));
      } else if (needed != null && !keys.contains(needed) && known.containsAll(keys)) {
        add(key, "`%s` is not set".formatted(needed), "set both, or neither");
      } else if (overriding != null && keys.contains(overriding)) {
        add(key, "`%s` takes precedence".formatted(overriding), "give each its own entry");
      }
    }
  }

  private void add(String key, String cause, String remedy) {
    findings.add(
        Finding.ofResource(
                IneffectiveSettings.WITHOUT_EFFECT,
                bundle.id(),
                "`%s` has no effect, because %s".formatted(key, cause),
                "")
            .withRemedy(remedy)
            .at(Finding.Part.KEY, key));
  }
}
