package dev.drover.format.foreign;

import java.util.Locale;

/**
 * The kinds of unit files. Those of Podman's Quadlet come first, because they may also have the
 * section of a service.
 */
enum UnitKind {
  CONTAINER,
  KUBE,
  POD,
  SERVICE,
  TIMER,
  SOCKET,
  MOUNT,
  AUTOMOUNT,
  SWAP,
  PATH,
  TARGET,
  SLICE,
  SCOPE;

  /** Returns the end of such a file's name, without the dot. */
  String suffix() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the line that begins the settings of this kind. */
  String section() {
    return "[" + name().charAt(0) + suffix().substring(1) + "]";
  }

  String description() {
    return switch (this) {
      case CONTAINER, KUBE, POD -> "a Quadlet unit of Podman";
      default -> "a systemd " + suffix() + " unit";
    };
  }
}
