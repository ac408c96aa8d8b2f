package dev.drover.format.yaml;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import java.util.ArrayList;
import java.util.List;

/** Reads the key {@code witnesses} of a cluster file or a scenario. */
public final class WitnessReader {
  private WitnessReader() {}

  /** Returns the configuration with the witnesses of a map; unchanged if the map states none. */
  public static Configuration read(
      MapReader map, Configuration configuration, ProblemCollector problems) {
    if (!map.hasKey(StatedWitnesses.KEY)) {
      return configuration;
    }
    KnownNames known = KnownNames.of(configuration, problems);
    List<String> names = new ArrayList<>();
    for (YamlNode.Scalar witness : map.texts(StatedWitnesses.KEY)) {
      String name = witness.value();
      map.checkName(name, witness.position());
      if (name.isEmpty() || name.equals(StatedWitnesses.NONE)) {
        problems.add(witness, "the name of a witness, or `[]` if there is none");
      } else if (known.hasNode(name)) {
        problems.add(witness, "a witness that is not a node, because it runs no resources");
      } else if (names.contains(name)) {
        problems.add(witness, "each witness once");
      }
      names.add(name);
    }
    return StatedWitnesses.state(configuration, names);
  }
}
