package dev.drover.takeover;

/** The members, in the order of their names. */
enum Name {
  A,
  B;

  Name partner() {
    return this == A ? B : A;
  }
}
