package dev.drover.model.status;

import dev.drover.model.config.Configuration;

/** Holds the configuration and the reported status that a decision depends on. */
public record ClusterState(Configuration configuration, ReportedClusterStatus status) {
  /** Returns the state with another memory; this object if the memory is the same one. */
  public ClusterState withMemory(ClusterMemory memory) {
    return memory == status.memory()
        ? this
        : new ClusterState(configuration, status.withMemory(memory));
  }
}
