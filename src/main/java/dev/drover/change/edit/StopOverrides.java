package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.StopOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@linkplain StopOption stops} that a running cluster keeps apart from the edited text. */
public final class StopOverrides {
  private final List<ConfigurationOverride> present;
  private final boolean areLeftOutOfText;
  private final List<ConfigurationOverride> requested = new ArrayList<>();

  /**
   * Begins an edit.
   *
   * @param present the cluster's overrides that are stops
   * @param areLeftOutOfText whether the stops that the edit makes become only overrides
   */
  public StopOverrides(List<ConfigurationOverride> present, boolean areLeftOutOfText) {
    this.present = present;
    this.areLeftOutOfText = areLeftOutOfText;
  }

  /** Returns the stops that the edit has made. */
  public List<ConfigurationOverride> requested() {
    return requested;
  }

  /** Makes a stop, and leaves the text as it is. */
  public void request(ConfigurationOverride stop) {
    requested.add(stop);
  }

  /** Returns the value that a command has stored before the edit. */
  public Optional<String> findValue(StopOption option, String target) {
    return present.stream()
        .filter(option.toStop(target)::hasSameSubject)
        .findFirst()
        .map(ConfigurationOverride::value);
  }

  /** Whether a command's {@linkplain ConfigurationOverride#owner own} stop is still in place. */
  public boolean hasStopOf(String owner) {
    return present.stream().anyMatch(stop -> owner.equals(stop.owner()));
  }

  /** Notes the stops among changed settings, and returns the changes of the text. */
  Map<String, String> separate(
      Kind kind, String target, Map<String, String> changes, Configuration stored) {
    Map<String, String> ofText = new LinkedHashMap<>(changes);
    changes.forEach((name, value) -> {
      var change = new ConfigurationOverride(kind, target, name, value);
      if (StopOption.isStop(change)) {
        request(change);
        boolean isOutweighed =
            stored
                .findResource(target)
                .map(ResourceConfig::meta)
                .filter(sets -> StopOption.weakens(change, sets))
                .isPresent();
        if (areLeftOutOfText && !isOutweighed) {
          ofText.remove(name);
        }
      }
    });
    return ofText;
  }

  /** Writes stops into a document that is only listed. */
  public static void showIn(ClusterDocument document, List<ConfigurationOverride> stops)
      throws InputException {
    for (ConfigurationOverride stop : stops) {
      String target = stop.target();
      Map<String, String> setting = Map.of(stop.name(), String.valueOf(stop.value()));
      if (stop.kind() == Kind.CLUSTER_OPTION) {
        document.changeSettings("options", setting);
      } else if (stop.kind() == Kind.NODE_ATTRIBUTE) {
        NodeChanges nodes = new NodeChanges(document);
        if (nodes.names().contains(target)) {
          nodes.changeAttributes(target, setting);
        }
      } else if (document
          .configuration()
          .findResource(target)
          .filter(each -> !StopOption.weakens(stop, each.meta()))
          .isPresent()) {
        new ResourceChanges(document).changeOptions(target, setting);
      }
    }
  }
}
