package dev.drover.model.config;

import java.util.Locale;
import java.util.stream.Stream;

/** Lists the values of the option that records a migration from or to Pacemaker. */
public enum MigrationPhase {
  /** The cluster has not replaced Pacemaker. */
  NONE,
  /** The services are being handed over, in either direction. */
  STARTED,
  /** The cluster has taken the services over. */
  FINISHED;

  /** The name of the cluster option. */
  public static final String OPTION = "pacemaker-migration";

  /** Returns the value of the option. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the phase that a configuration sets. */
  public static MigrationPhase of(Configuration configuration) {
    String value = SettingSet.combine(configuration.options()).getOrDefault(OPTION, "").strip();
    return Stream.of(values())
        .filter(phase -> phase.text().equalsIgnoreCase(value))
        .findFirst()
        .orElse(NONE);
  }
}
