package dev.drover.model.status;

import dev.drover.model.fact.ExaminationKind;

/**
 * Identifies an examination among those of one node.
 *
 * @param resource the primitive or fencing device; empty for the {@code reach} addresses
 * @param name the check, or the node that the device would fence; otherwise empty
 */
public record ExaminationSubject(ExaminationKind kind, String resource, String name) {
  /** Names the subject as in a sentence. */
  public String describe() {
    return switch (kind) {
      case UNIT -> "the unit of " + resource;
      case AGENT -> "the agent of " + resource;
      case VALIDATION -> "`validate-all` of " + resource;
      case COMPOSE -> "the Compose project of " + resource;
      case DATABASE -> "the data directory of " + resource;
      case SPACE -> "the free space of " + resource;
      case RESTART_POLICY -> "the restart policies of " + resource;
      case MOUNTS -> "the mounts of " + resource;
      case FSTAB -> "the entries of /etc/fstab for " + resource;
      case DRBD -> "the configuration of DRBD for " + resource;
      case SECRETS -> "the secret files of " + resource;
      case CHECK -> "the check `%s` of %s".formatted(name, resource);
      case FENCING -> "the fencing of %s by %s".formatted(name, resource);
      case REACH -> "the `reach` addresses";
    };
  }
}
