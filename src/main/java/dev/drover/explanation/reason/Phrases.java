package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.Progress;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.TieBreak;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.plan.StateReference;

/**
 * Holds the words for each constant of a reason. {@code %s} stands for a name or a further reason,
 * and <code>{is|are}</code> for the form that agrees with the number of names.
 */
final class Phrases {
  private Phrases() {}

  static String of(State state) {
    return switch (state) {
      case RUNS -> "runs on %s";
      case RUNS_PARTLY -> "runs on %s, but not on %s";
      case HAS_FAILED -> "has failed on %s";
      case RESTARTS -> "restarts on %2$s";
      case MOVES -> "moves from %s to %s";
      case CANNOT_MOVE -> "cannot move from %s to %s";
      case CANNOT_RESTART -> "cannot restart on %2$s";
      case AWAITS_FENCING_TO_RESTART -> "waits for the fencing of %s before it restarts on %s";
      case AWAITS_FENCING_TO_MOVE -> "waits for the fencing of %s before it moves to %s";
      case STOPS -> "stops on %s";
      case STOPS_AFTER_FENCING -> "stops on %s after the fencing of %s";
      case HAS_TO_STOP -> "has to stop on %s";
      case STOPPED -> "does not run";
      case UNKNOWN -> "is in an unknown state";
      case MAY_STILL_RUN -> "may still run";
      case STARTING -> "does not run yet";
      case PROMOTED -> "is promoted on %s";
      case BEING_PROMOTED -> "is being promoted on %s";
      case UNPROMOTED -> "runs unpromoted on %s";
      case NOT_PROMOTED -> "is not promoted";
      case NOT_PROMOTED_YET -> "is not promoted yet";
      case MAY_STILL_BE_PROMOTED -> "may still be promoted";
      case BEING_DEMOTED -> "is being demoted on %s";
      case HAS_TO_BE_DEMOTED -> "has to be demoted on %s";
      case NODE -> "";
    };
  }

  static String of(Condition condition) {
    return switch (condition) {
      case DISABLED -> "it is disabled";
      case PROMOTION_DISABLED -> "its promotion is disabled";
      case IN_MAINTENANCE -> "it is in maintenance";
      case UNMANAGED -> "the cluster does not manage it";
      case REMOVED -> "it is no longer configured";
      case HELD_WITHOUT_FENCING -> "fencing is enabled, but there is no fencing device";
      case NO_QUORUM -> "the cluster has no quorum";
      case GIVEN -> "it is known from the state of the cluster";
      case CYCLE -> "its dependencies form a cycle";
      case LONG_CHAIN -> "it depends on further resources that do not run";
      case SEARCH_INCOMPLETE -> "the search for a place reached its limit, so there may be one";
      case PROBED_FIRST -> "it is probed first, and the next transition decides about its start";
      case IMPOSSIBLE_ACTION -> "an action that must come first cannot run";
      case DEMOTED -> "it is demoted";
      case BLOCKED_WITHOUT_FENCING ->
          "it is blocked, because fencing is disabled (fencing-enabled=false)";
      case AGENT_REPLACED -> "its agent was replaced";
      case PARAMETERS_CHANGED -> "its parameters have changed";
      case MIGRATION_CYCLE -> "its live migration would wait for itself";
      case STOP_REQUIRED -> "the transition requires it";
      case EXTRA_COPY -> "another node runs it too, and that copy is kept";
      case RAN_TWICE -> "it ran on several nodes at once, and stays stopped until a cleanup";
      case MAY_BE_ACTIVE -> "an unfinished operation or migration may have left it active there";
      case ONLY_NODE -> "there is no other node";
      case ONLY_INSTANCE -> "it has no other instance";
      case ALL_INSTANCES_RUN -> "all its instances run";
      case INSTANCES_PER_NODE -> "no node may run more instances";
      case NO_RESOURCES -> "no resource is configured";
      case ALL_PROMOTED -> "all instances may be promoted";
      case NONE_PROMOTED -> "no instance may be promoted";
      case PROMOTIONS_PER_NODE ->
          "no more instances may be promoted on its node (`promoted-node-max`)";
      case NO_NODE_FOR_PROMOTION -> "no instance has a node on which it can be promoted";
      case OUTDATED_DATA ->
          "set by DRBD's fence-peer handler, because the data there may be outdated";
      case NOT_SET -> "not set";
      case NEVER_JOINED -> "{it has|they have} never joined the cluster";
      case FENCING_DISABLED -> "fencing is disabled (fencing-enabled=false)";
      case NO_FENCING_DEVICE -> "there is no fencing device";
      case DEVICES_MISSING -> "its devices are not configured";
      case LEFT_TO_PACEMAKER -> "the services are left to Pacemaker (pacemaker-migration)";
      case CLUSTER_IN_MAINTENANCE -> "the cluster is in maintenance (maintenance-mode=true)";
      case NOTHING_MANAGED -> "the cluster manages no resource (`is-managed` or `maintenance`)";
      case CONNECTION_RESTORED -> "{its connection is|their connections are} restored instead";
      case NOTHING_WAS_ACTIVE -> "no managed resource was active there";
      case NO_FENCING_RULE -> "no rule concludes its fencing";
      case LEFT_WITH_SERVICES -> "it left the cluster while services were running there";
      case SHUT_DOWN_OR_FENCED -> "it was shut down or fenced";
      case NOT_STOPPED -> "the cluster does not stop it there";
      case MOVE_OUTWEIGHED -> "other constraints or scores prevent it";
      case PROMOTION_OUTWEIGHED -> "its promotion score or another constraint prevents it";
      case UNHEALTHY_NODES_ALLOWED -> "`allow-unhealthy-nodes` lets it stay";
      case HEALTH_IGNORED -> "the cluster ignores the health of nodes (node-health-strategy=none)";
      case NOT_MONITORED -> "Drover would not notice a failure";
      case ALSO_NOT_ELIGIBLE -> "also not eligible for promotion";
    };
  }

  static String of(Topic topic) {
    return switch (topic) {
      case PENDING -> "%s {has|have} not joined the cluster yet";
      case OFFLINE -> "%s {is|are} offline";
      case STANDBY -> "%s {is|are} in standby";
      case STANDBY_AFTER_FAILURE -> "%s {is|are} in standby after a failure";
      case MAINTENANCE -> "%s {is|are} in maintenance";
      case SHUTTING_DOWN -> "%s {is|are} shutting down";
      case DISCONNECTED -> "%s {is|are} not connected";
      case UNHEALTHY -> "%s {is|are} unhealthy";
      case WITHOUT_CLIENT_NETWORK ->
          "%s has lost the clients' network, and no other node has kept it and is ready";
      case WAS_SHUT_DOWN -> "%s {was|were} shut down";
      case WAS_LOST -> "%s was lost";
      case WAS_PUT_INTO_STANDBY -> "%s was put into standby";
      case UNIT_FAILED -> "a failure on %s";
      case MOVED_BY_OPERATOR -> "an operator moved it from %s";
      case PROMOTED_BY_OPERATOR -> "an operator moved the promoted role to %s";
      case HAS_RETURNED -> "%s is back";
      case LEFT_STANDBY -> "%s left standby";
      case RESTART_PREVENTED -> "`on-fail: %s` prevents its restart";
      case RESERVED_FOR -> "it is reserved for %s";
      case NOT_OPTED_IN -> "no constraint allows it on %s";
      case STARTS_ON -> "it starts on %s now";
      case START_PENDING -> "its start on %s has not completed yet";
      case UNFENCED_FIRST -> "%s has to be unfenced first";
      case UNFENCING_FAILED -> "%s has to be unfenced first, which has failed";
      case HELD_BY_RULE -> "held there by the rule \"%s\"";
      case UNFENCED -> "%s is unfenced again";
      case LEFT_RUNNING -> "it was left running on %s, which has not returned";
      case REFUSED_BY_GATE -> "the safety gate refuses to start it, because it may be active on %s";
      case HANDOVER_REFUSED ->
          "the safety gate refuses to start it until its handover to %s is complete";
      case MULTIPLY_ACTIVE -> "it is active on %s, and may run only once (`multiple-active`)";
      case GUEST_RECOVERY -> "that recovers its guest node %s";
      case FAILURE_INSIDE -> "%s, which runs inside it, has failed";
      case IN_CONTAINER -> "it belongs to the container %s";
      case LACKS_INSTANCE -> "%s needs another instance";
      case NO_SUCH_INSTANCE -> "%s has no such instance";
      case NO_PEER -> "%s, which must start first, has no instance on its node";
      case PRIMARY_BLOCKED -> "it must run with %s, which cannot take its role";
      case PROMOTED_ELSEWHERE -> "the promoted role goes to %s";
      case TICKET_REVOKED -> "the ticket `%s` is not granted";
      case TICKET_IN_STANDBY -> "the ticket `%s` is in standby";
      case DEVICE_DISABLED -> "%s is disabled by target-role=Stopped";
      case DEVICE_BANNED -> "%s is banned from the other online members";
      case DEVICE_OBSERVES -> "%s only observes, and turns nothing off";
      case BLOCKED_AFTER -> "it is blocked after %s";
      case KEPT_STOPPED_BY -> "%s keeps it stopped";
      case RULE -> "the rule \"%s\"";
      case RULE_APPLIES -> "the rule \"%s\" applies";
      case QUOTED -> "%s";
    };
  }

  static String of(Relation relation) {
    return switch (relation) {
      case NOT_YET_RUN_BY -> "%2$s is to run %1$s, which {has|have} not started there yet";
      case RUN_BY -> "%2$s runs %1$s";
      case PLACED_ON -> "%s {is|are} on %s";
      case INSTANCE_LIMIT -> "no more instances of %2$s may run on %1$s";
      case ROOM_NEEDED -> "%2$s needs the room on %1$s";
      case LEAVES_NO_PLACE -> "%1$s would leave %2$s no place";
      case SEPARATED -> "it cannot share a node with %2$s, which runs on %1$s";
      case FAILED_ON -> "%s failed on %s";
      case MOVED_FROM -> "an operator moved %s from %s";
      case STANDBY_BY_RULE -> "%s {is|are} in standby because of the rule \"%s\"";
      case MAINTENANCE_BY_RULE -> "%s {is|are} in maintenance because of the rule \"%s\"";
      case NEEDED_DURING_WAIT -> "%2$s waits to take over %1$s, and needs it there meanwhile";
      case NEEDS_ROOM_FIRST ->
          "%1$s needs the capacity of %2$s, which may stop only after %1$s has started";
      case TASK_FAILED -> "the %2$s of %1$s failed";
      case GUEST_LOST -> "the guest node %s is lost, so %s has to be stopped first";
      case RAN_WITHOUT_TICKET ->
          "%s ran there when the ticket `%s` was revoked (loss-policy=fence)";
      case SCORE_NOT_SET -> "its agent has set no promotion score on %s (`%s`)";
      case NOT_ELIGIBLE ->
          "%s {is|are} not eligible, because {it|they} may lack the latest data (`%s`)";
      case PROMOTION_DEFERRED -> "the promotion on %s is deferred by %s";
      case HOST_LIST -> "`pcmk_host_list` of %2$s lists {only %1$s|only %1$s|no node}";
      case HOST_MAP -> "`pcmk_host_map` of %2$s lists {only %1$s|only %1$s|no node}";
    };
  }

  static String of(Link link, boolean isShort) {
    return switch (link) {
      case STARTS_FIRST ->
          isShort ? "%s must start first: %s" : "%s, which must start first, does not run: %s";
      case STOPS_FIRST -> "%s must stop first: %s";
      case PRIMARY_STOPPED ->
          isShort ? "it needs %s: %s" : "%s, which must be on the same node, does not run: %s";
      case PRIMARY_HELD ->
          isShort ? "%s cannot move: %s" : "%s, which must be on the same node, cannot move: %s";
      case PRIMARY_THERE ->
          isShort
              ? "it follows %s: %s"
              : "%s, which must be on the same node, is there, because %s";
      case PROMOTED_THERE ->
          isShort
              ? "it follows the promoted %s: %s"
              : "the promoted instance of " + of(Link.PRIMARY_THERE, false);
      case NOT_PROMOTED ->
          isShort ? "%s is not promoted: %s" : "it needs %s, which is not promoted: %s";
      case DEPENDENT_BANNED ->
          isShort
              ? "%s cannot follow: %s"
              : "%1$s, which must be on the same node, cannot run on %3$s: %2$s";
      case MEMBER_BANNED -> "%s is banned: %s";
      case CANNOT_RUN -> "%s cannot run there, because %s";
      case STOPPED -> "%s {does|do} not run, because %s";
      case FAILED_INTO_STANDBY -> "%s {is|are} in standby, because %s";
      case LOST_UNFENCED -> "%s {was|were} lost and not fenced, because %s";
      case MAY_STILL_RUN -> "it may still run on %s, which is lost and is not fenced: %s";
      case PROMOTED_NEXT -> "it is promoted on %s next, because %s";
      case EMPTY_NODE -> "%s runs nothing: %s";
      case RETURNED -> "%2$s, and has returned";
    };
  }

  static String of(Joint joint) {
    return switch (joint) {
      case AND -> ", and ";
      case BUT -> ", but ";
      case ALTHOUGH -> ", although ";
      case BECAUSE -> ", because ";
      case AMONG_THE_REST -> ", and among the other nodes ";
      case ASIDE -> "; ";
      case EXPLAINED_BY -> ": ";
    };
  }

  static String of(Effect effect) {
    return switch (effect) {
      case STOPS -> "keeps it stopped";
      case HOLDS_BACK -> "holds it back";
      case LEAVES -> "leaves it as it is";
      case RESTARTS -> "restarts it";
      case PREVENTS_PROMOTION -> "prevents its promotion";
      case BANS -> "bans it from %s";
      case REPELS -> "keeps it away from %s";
      case BANS_PROMOTION -> "bans its promotion on %s";
    };
  }

  static String of(Progress progress) {
    return switch (progress) {
      case PLANNED -> "%s comes first";
      case PENDING -> "%s has not completed yet";
      case IMPOSSIBLE -> "%s must come first, but cannot run";
      case RESTARTING -> "it is ordered after %s";
    };
  }

  static String of(TieBreak tieBreak) {
    return switch (tieBreak) {
      case NAME -> "%s comes first by name";
      case CURRENT_NODE -> "it runs on %s already";
      case FREE_CAPACITY -> "%s has more free capacity";
      case FEWER_RESOURCES -> "fewer resources were placed on %s";
      case FIRST_INSTANCE -> "the instance on %s comes first";
      case PROMOTED_INSTANCE -> "%s has the promoted role already";
      case RUNNING_INSTANCE -> "the instance on %s runs already";
    };
  }

  /** Returns a noun phrase for a factor, without its owners. */
  static String of(Factor factor) {
    String text =
        switch (factor.origin()) {
          case CONSTRAINT -> "the constraint `%s`";
          case MOVE_COMMAND -> "a move by a command";
          case SWITCHOVER -> "a switchover in progress";
          case FAILED_SWITCHOVER -> "a failed switchover";
          case BAN_COMMAND -> "a ban by a command";
          case STICKINESS -> "its `resource-stickiness`";
          case DEFAULT_STICKINESS -> "its default stickiness";
          case NODE -> "the node's own `score`";
          case AGENT -> "the agent's `%s`";
          case CAPACITY -> "lack of capacity";
          case INSTANCE_LIMIT -> "limit of instances";
          case OTHER_RESOURCE -> "place for %s";
          case OWN_RULE -> of(Topic.RULE);
          case BUILT_IN_RULE -> "%s";
          case SEPARATION -> "apart from another resource";
          case COLOCATION ->
              factor.name().isEmpty() ? "its colocation with %2$s" : "the colocation `%s` with %s";
          case ANTI_COLOCATION ->
              factor.name().isEmpty()
                  ? "its separation from %2$s"
                  : "its separation from %2$s (colocation `%1$s`)";
        };
    return text.formatted(factor.name(), factor.other());
  }

  /**
   * Returns the words for a part of the cluster state. The value is that of an option or attribute.
   */
  static String of(StateReference reference, String value) {
    String text =
        switch (reference.kind()) {
          case CLUSTER_OPTION, RESOURCE_OPTION -> value.isEmpty() ? "%s" : "%s=%3$s";
          case NODE_ATTRIBUTE -> "%1$s=%3$s of %2$s";
          case CONSTRAINT -> "the constraint `%s`";
          case UTILIZATION -> "%2$s needs %3$s";
          case NODE -> "%2$s is not in the cluster";
          case PROMOTION_SCORE -> "`%s` of %s is missing or negative";
          case FAILURES -> "failures of %2$s on %1$s";
          case QUORUM -> of(Condition.NO_QUORUM);
          case TICKET -> of(Topic.TICKET_REVOKED);
        };
    return text.formatted(reference.name(), reference.owner(), value);
  }
}
