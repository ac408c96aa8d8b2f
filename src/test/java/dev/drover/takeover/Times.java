package dev.drover.takeover;

/** The periods that do not depend on a device, in ticks. */
final class Times {
  static final long TICK_MILLIS = 1_000;

  /** The most by which the instants differ from which the members count. */
  static final int SKEW = 1;

  /** The members are in contact again this soon after their network has returned. */
  static final int RECONNECT = 5;

  /** A new daemon has this long to make its first contact. */
  static final int CONNECT = 20;

  /** A daemon that has crashed starts again within this time. */
  static final int START_AFTER_CRASH = 5;

  /** A daemon that has announced its restart starts again within this time. */
  static final int START_AFTER_ANNOUNCEMENT = 45;

  private Times() {}
}
