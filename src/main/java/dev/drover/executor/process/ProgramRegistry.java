package dev.drover.executor.process;

/** Port: keeps track of running programs beyond the end of this process. Thread-safe. */
@FunctionalInterface
public interface ProgramRegistry {
  /** Keeps track of nothing. */
  ProgramRegistry NONE = program -> new Registration() {};

  /** The entry of one program. */
  interface Registration {
    /** Adds the process, which leads its own group. */
    default void started(long pid) {}

    /** Removes the entry, because the program has exited. */
    default void ended() {}
  }

  /** Adds a program before it is started. */
  Registration register(ProgramRunner.Program program);
}
