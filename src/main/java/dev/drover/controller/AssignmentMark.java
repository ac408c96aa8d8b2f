package dev.drover.controller;

import dev.drover.model.status.OperationRecord;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.util.Map;

/**
 * Ties the record of a pending operation to its assignment, so that every leader can tell it from
 * an earlier operation with the same resource and task.
 */
final class AssignmentMark {
  private static final String ASSIGNMENT = "assignment";
  private static final String DECISION = "assigned-by-decision";

  private AssignmentMark() {}

  /** Returns the attributes for the record. */
  static Map<String, String> of(OperationAssignment assignment) {
    return Map.of(
        ASSIGNMENT, idOf(assignment), DECISION, Long.toString(assignment.token().decision()));
  }

  /**
   * Whether a record is that of an assignment; never in data of an older release. A leader may
   * repeat an assignment under a later decision, and may use its number again after a restart.
   */
  static boolean matches(OperationRecord pending, OperationAssignment assignment) {
    String decision = pending.attributes().getOrDefault(DECISION, "");
    return idOf(assignment).equals(pending.attributes().get(ASSIGNMENT))
        && decision.matches("-?\\d{1,18}")
        && Long.parseLong(decision) <= assignment.token().decision();
  }

  private static String idOf(OperationAssignment assignment) {
    LeaderToken token = assignment.token();
    return token.epoch() + "." + token.term() + "." + assignment.number();
  }
}
