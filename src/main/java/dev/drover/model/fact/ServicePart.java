package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Says what a primitive of a service is for, and with what it must share a node.
 *
 * @param resource the primitive's base name
 * @param service the outermost resource around it
 * @param cloned whether that is a clone
 * @param tie equal for all primitives that groups and mandatory colocations keep on one node
 * @param purpose what its agent's name says about it
 */
@InputFact(from = Stage.VERIFY)
public record ServicePart(
    String resource, String service, boolean cloned, String tie, Purpose purpose) {
  /** Lists what a primitive can be for. */
  public enum Purpose {
    /** It mounts a file system. */
    MOUNT,
    /** It provides a block device. */
    VOLUME,
    /** It manages an address or a route. */
    ADDRESS,
    /** It needs no disk, like a ping resource, or may help to provide one. */
    AUXILIARY,
    /** Anything else. */
    APPLICATION
  }

  /** Whether it mounts a file system. */
  public boolean isMount() {
    return purpose == Purpose.MOUNT;
  }

  /** Whether it mounts a file system, or provides a block device. */
  public boolean isDisk() {
    return isMount() || purpose == Purpose.VOLUME;
  }

  /** Whether it manages an address or a route. */
  public boolean isAddress() {
    return purpose == Purpose.ADDRESS;
  }

  /** Whether it may keep data on a disk. */
  public boolean isApplication() {
    return purpose == Purpose.APPLICATION;
  }
}
