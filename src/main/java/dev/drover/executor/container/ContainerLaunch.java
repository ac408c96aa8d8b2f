package dev.drover.executor.container;

import dev.drover.executor.container.ContainerClient.Named;
import java.util.List;

/**
 * A command among those of a service that starts containers.
 *
 * @param compose the beginning of any Compose command for the same project; empty without Compose
 * @param createCommand creates the same containers without starting them; empty if none does
 */
public record ContainerLaunch(
    ContainerClient client, List<String> compose, List<String> createCommand, Policy policy) {

  /** Where the restart policy comes from with which the containers start. */
  public enum Policy {
    /** The command creates a container without one. */
    NONE,
    /** The containers can exist beforehand, and then keep the one that they have. */
    KEPT,
    /** The service may create the containers anew, with that of the Compose file. */
    FROM_FILE,
    /** A command has the option {@code --restart}. */
    FROM_OPTION,
    /** The command does not show which containers it starts, or with which options. */
    UNKNOWN
  }

  /** Whether the engine can be asked for exactly these containers. */
  public boolean canBeListed() {
    return client.canAskEngine() && (!compose.isEmpty() || client.selector() instanceof Named);
  }

  /** Returns the services of a project that the command names; empty for all. */
  public List<String> services() {
    return client.selector() instanceof ContainerClient.Project project
        ? project.services()
        : List.of();
  }
}
