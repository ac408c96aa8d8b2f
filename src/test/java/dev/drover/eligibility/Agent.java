package dev.drover.eligibility;

import dev.drover.eligibility.Protocol.Step;
import dev.drover.eligibility.State.Marks;
import dev.drover.eligibility.State.Version;
import dev.drover.eligibility.State.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The agent of one server. It runs one operation at a time.
 *
 * @param steps the remaining steps of the operation
 * @param version the version that the operation has read, or that its write has returned
 * @param marks the marks that the operation has read
 * @param awaitsCommit whether the position that the operation has read includes the commit
 * @param writeBack the write that undoes the marks of an incomplete promotion; it is kept in a file
 */
record Agent(
    List<Step> steps,
    Version version,
    Marks marks,
    boolean awaitsCommit,
    @Nullable Write writeBack) {
  static final Agent IDLE = new Agent(List.of(), Version.NONE, Marks.NO_RECORD, false, null);

  boolean isIdle() {
    return steps.isEmpty();
  }

  Agent begin(List<Step> operation) {
    return new Agent(operation, Version.NONE, Marks.NO_RECORD, false, writeBack);
  }

  Agent ended() {
    return begin(List.of());
  }

  Agent advance() {
    return steps.size() == 1
        ? ended()
        : new Agent(steps.subList(1, steps.size()), version, marks, awaitsCommit, writeBack);
  }

  Agent withRecord(Version readVersion, Marks readMarks) {
    return new Agent(steps, readVersion, readMarks, awaitsCommit, writeBack);
  }

  Agent withPosition(boolean includesCommit) {
    return new Agent(steps, version, marks, includesCommit, writeBack);
  }

  Agent withWriteBack(@Nullable Write changed) {
    return new Agent(steps, version, marks, awaitsCommit, changed);
  }
}
