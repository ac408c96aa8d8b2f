package dev.drover.daemon.execution;

import dev.drover.executor.StartRecord;
import java.util.Collection;

/** Port: keeps the records of started services until the machine is booted. */
interface StartRecordStore {

  /** Returns all records written since the machine was booted. */
  Collection<StartRecord> read();

  /** Writes a record; it replaces the one of the same resource. */
  void write(StartRecord startRecord);

  /** Deletes the record of a resource if there is one. */
  void delete(String resource);
}
