package dev.drover.model.config;

import dev.drover.model.fact.Voters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The witnesses that a cluster file or a scenario states for simulations and checks. They are
 * stored as a cluster option, so that a CIB carries them. A running cluster uses its site files.
 */
public final class StatedWitnesses {
  /** The key in a cluster file and in a scenario. */
  public static final String KEY = "witnesses";

  /** The cluster option: names separated by spaces, or {@link #NONE}. */
  public static final String OPTION = "x-drover-witnesses";

  /** The value of the option if there is no witness. */
  public static final String NONE = "none";

  private StatedWitnesses() {}

  /** Returns the names of the witnesses; empty if the configuration does not tell. */
  public static Optional<List<String>> of(Configuration configuration) {
    return Optional.ofNullable(SettingSet.combine(configuration.options()).get(OPTION))
        .map(value -> Stream.of(value.split(" ")).filter(StatedWitnesses::isName).toList());
  }

  /** Returns the machines that vote, as far as a configuration tells. */
  public static Voters votersOf(Configuration configuration) {
    List<String> members = configuration.memberNodes().stream().map(NodeConfig::name).toList();
    Optional<List<String>> witnesses = of(configuration);
    return new Voters(members, witnesses.orElse(List.of()), witnesses.isEmpty());
  }

  private static boolean isName(String word) {
    return !word.isEmpty() && !word.equals(NONE);
  }

  /** Returns a configuration that states these witnesses, instead of any others. */
  public static Configuration state(Configuration configuration, List<String> names) {
    return ConfigurationSettings.replaceSets(
        configuration,
        (section, owner, sets) ->
            section == ConfigurationSettings.Section.CLUSTER_OPTIONS ? addTo(sets, names) : sets);
  }

  private static List<SettingSet> addTo(List<SettingSet> options, List<String> names) {
    List<SettingSet> sets = new ArrayList<>(SettingSet.without(options, OPTION::equals));
    SettingSet first =
        !sets.isEmpty() && sets.get(0).condition() == null
            ? sets.remove(0)
            : SettingSet.unconditional("cib-bootstrap-options", Map.of());
    Map<String, String> values = new LinkedHashMap<>(first.values());
    values.put(OPTION, names.isEmpty() ? NONE : String.join(" ", names));
    sets.add(0, first.withValues(values));
    return List.copyOf(sets);
  }
}
