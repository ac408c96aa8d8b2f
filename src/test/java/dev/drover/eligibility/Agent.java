package dev.drover.eligibility;

import dev.drover.eligibility.Entry.Run;
import dev.drover.eligibility.Protocol.Step;
import dev.drover.eligibility.State.Version;
import java.util.List;

/**
 * The agent of one server. It runs one operation at a time.
 *
 * @param steps the remaining steps of the operation
 * @param version the version that the operation has read, or that its write has returned
 * @param sawCommit whether the position that the operation has read includes the commit
 * @param standby the run of the standby that it had identified before
 */
record Agent(List<Step> steps, Version version, boolean sawCommit, Run standby) {
  static final Agent IDLE = new Agent(List.of(), Version.FORMER, false, Run.NONE);

  /** Returns an agent that has just read the record. */
  static Agent beginning(List<Step> operation) {
    return new Agent(operation, Version.PRESENT, false, Run.NONE);
  }

  boolean isIdle() {
    return steps.isEmpty();
  }

  Agent advance() {
    return steps.size() == 1
        ? IDLE
        : new Agent(steps.subList(1, steps.size()), version, sawCommit, standby);
  }

  Agent with(Version changed) {
    return new Agent(steps, changed, sawCommit, standby);
  }

  Agent withPosition(boolean includesCommit) {
    return new Agent(steps, version, includesCommit, standby);
  }

  Agent with(Run changed) {
    return new Agent(steps, version, sawCommit, changed);
  }
}
