package dev.drover.policy;

import java.util.List;

/** The rows of the table of holds. In each, the primitive {@code held} begins on the node a. */
final class HoldLimits {
  /**
   * An event, and its result without a hold, in the notation of scenarios.
   *
   * @param endsPolicyHold whether the result must be the same under the hold of a policy
   */
  record Limit(String title, Setup cluster, String events, String result, boolean endsPolicyHold) {}

  /** The primitive or its clone, and the constraints. */
  record Setup(String resource, String constraints) {
    Setup with(String constraint) {
      return new Setup(resource, constraints + ", " + constraint);
    }
  }

  private static final String DUMMY = "agent: 'ocf:pacemaker:Dummy', operations: {monitor: 10s}";
  private static final String STATEFUL =
      "agent: 'ocf:pacemaker:Stateful', operations: [{operation: monitor, interval: 10s, role: Promoted}, {operation: monitor, interval: 11s, role: Unpromoted}]";
  private static final String SIGNER =
      "agent: 'systemd:signer', options: {x-drover-other-signer-exit-codes: 2}";

  private static final Setup PLAIN = single(DUMMY);
  private static final Setup PROMOTABLE = promotable("", STATEFUL);
  private static final Setup WITH_TICKET = PLAIN.with("{ticket: site, resource: held}");
  private static final Setup ROLE_WITH_TICKET =
      PROMOTABLE.with("{ticket: site, resource: service, role: Promoted}");
  private static final Setup TWO_ON_A_NODE =
      promotable(
              "globally-unique: true, clone-max: 2, clone-node-max: 2, promoted-max: 2, promoted-node-max: 2",
              STATEFUL)
          .with(
              "{locate: service, on: b, score: -INFINITY}, {locate: service, on: c, score: -INFINITY}");

  private static final String CRASH = "fails: {resource: held, operation: monitor, on: a, code: 7}";
  private static final String INTERRUPTION =
      "during: {action: stop held on a, event: {fails: {resource: power, operation: monitor}}, optional: true}, ";
  private static final String LATER = ", time-passes: 30s, ";
  private static final String REVOKE = "ticket: {name: site, is: revoked}";
  private static final String GRANT = "ticket: {name: site, is: granted}";
  private static final String DEMOTE_WITHOUT_QUORUM =
      "cluster-options: {no-quorum-policy: demote}, quorum: lost";

  private static final String STOPS = "stopped: held";
  private static final String MOVES = "{runs: held, on: b}";
  private static final String RESTARTS = "happens: start held on a, {runs: held, on: a}";
  private static final String DEMOTED = "{runs: held, on: [a, b, c], role: Unpromoted}";
  private static final String PROMOTED = "{runs: held, on: a, role: Promoted}";
  private static final String PROMOTED_AGAIN = "happens: promote held on a, " + PROMOTED;

  static final List<Limit> ALL =
      List.of(
          preference(
              "a better score: it moves",
              PLAIN,
              "add-constraint: {locate: held, on: b, score: 500}",
              MOVES),
          preference("`node standby`: it moves", PLAIN, "standby: a", MOVES),
          preference(
              "`resource ban`: it moves",
              PLAIN,
              "add-constraint: {locate: held, on: a, score: -INFINITY}",
              MOVES),
          preference(
              "`resource move`: it moves",
              PLAIN,
              "add-constraint: {id: cli-prefer-held, locate: held, on: b, score: INFINITY}",
              MOVES),
          preference(
              "`resource move --promoted`: the role moves",
              PROMOTABLE,
              "add-constraint: {id: cli-prefer-service, locate: service, on: b, role: Promoted, score: INFINITY}",
              "{runs: held, on: b, role: Promoted}"),
          limit(
              "`resource disable`: it stops", PLAIN, option("held", "target-role: Stopped"), STOPS),
          limit(
              "`resource disable` of its clone: it stops",
              PROMOTABLE,
              option("service", "target-role: Stopped"),
              STOPS),
          limit(
              "`stop-all-resources`: it stops",
              PLAIN,
              "cluster-options: {stop-all-resources: true}",
              STOPS),
          limit(
              "`target-role: Unpromoted`: it is demoted",
              PROMOTABLE,
              option("service", "target-role: Unpromoted"),
              DEMOTED),
          limit("its node shuts down: it moves", PLAIN, INTERRUPTION + "shuts-down: a", MOVES),
          limit(
              "it is removed: it stops", PLAIN, "remove-resource: held", "happens: stop held on a"),
          limit("quorum is lost: it stops", PLAIN, "quorum: lost", STOPS),
          limit(
              "`no-quorum-policy: demote`: it is demoted",
              PROMOTABLE,
              DEMOTE_WITHOUT_QUORUM,
              DEMOTED),
          limit("its ticket is revoked: it stops", WITH_TICKET, REVOKE, STOPS),
          limit(
              "the ticket of its role is revoked: it is demoted",
              ROLE_WITH_TICKET,
              REVOKE,
              DEMOTED),
          limit(
              "`loss-policy: fence`: its node is fenced",
              PLAIN.with("{ticket: site, resource: held, loss-policy: fence}"),
              REVOKE,
              "happens: fence a, " + STOPS),
          limit(
              "`multiple-active: stop_only`: all copies stop",
              single(
                  "agent: 'systemd:held', options: {multiple-active: stop_only, x-drover-refuse-foreign-starts: false}"),
              "started-manually: {resource: held, on: b}",
              STOPS),
          limit(
              "`clone-max` is exceeded: an instance stops",
              PROMOTABLE,
              option("service", "clone-max: 2"),
              "happens: stop held"),
          limit(
              "`clone-node-max` is exceeded: an instance stops",
              TWO_ON_A_NODE,
              option("service", "clone-node-max: 1"),
              "happens: stop held"),
          limit(
              "`promoted-max` is exceeded: an instance is demoted",
              promotable("promoted-max: 2", STATEFUL),
              option("service", "promoted-max: 1"),
              PROMOTED),
          limit(
              "`promoted-node-max` is exceeded: an instance is demoted",
              TWO_ON_A_NODE,
              option("service", "promoted-node-max: 1"),
              "happens: demote held"),
          limit(
              "it detects another signer: it stays stopped",
              single(SIGNER + ", operations: {monitor: 10s}"),
              "fails: {resource: held, operation: monitor, on: a, code: 180}",
              "never: start held"),
          limit(
              "another instance detects another signer: it is demoted",
              promotable(
                  "", SIGNER + ", roles: {promote: key on, demote: key off, query: key role}"),
              "fails: {resource: held, operation: monitor, on: b, code: 180}",
              "{does-not-run: held, on: [a, b, c], role: Promoted}"),
          limit(
              "the handover lacks a block: it signs nowhere else",
              promotable(
                  "x-drover-handover-margin: 5s",
                  "agent: 'systemd:signer', roles: {promote: key on, demote: key off, query: key role}, checks: {block: {http: 'http://192.0.2.1/status', block-time: cometbft, interval: 10s}}"),
              "chain: halts, shuts-down: a",
              "never: promote held, never-signed-twice: held"),
          limit(
              "`migration-threshold` is reached: it moves",
              single(DUMMY + ", options: {migration-threshold: 1}"),
              INTERRUPTION + CRASH,
              MOVES),
          limit("`on-fail: standby`: it moves", onFail("standby"), CRASH, MOVES),
          limit("`on-fail: stop`: it stays stopped", onFail("stop"), CRASH, "never: start held"),
          limit(
              "its promotion fails: it is demoted first",
              PROMOTABLE,
              "fails: {resource: held, operation: promote, on: a}, " + CRASH,
              "happens: demote held on a, " + PROMOTED),
          limit("it crashes: it restarts in place", PLAIN, INTERRUPTION + CRASH, RESTARTS),
          limit(
              "the promoted instance crashes: it is promoted again",
              PROMOTABLE.with(
                  "{locate: service, on: b, role: Promoted, score: -INFINITY}, {locate: service, on: c, role: Promoted, score: -INFINITY}"),
              INTERRUPTION + CRASH,
              PROMOTED_AGAIN),
          limit(
              "`resource restart`: it restarts in place",
              PLAIN,
              option("held", "target-role: Stopped")
                  + LATER
                  + option("held", "target-role: Started"),
              RESTARTS),
          limit(
              "quorum returns: it restarts in place",
              PLAIN,
              "quorum: lost" + LATER + "quorum: regained",
              RESTARTS),
          limit(
              "quorum returns: it is promoted again",
              PROMOTABLE,
              DEMOTE_WITHOUT_QUORUM + LATER + "quorum: regained",
              PROMOTED_AGAIN),
          limit(
              "its ticket returns: it restarts in place",
              WITH_TICKET,
              REVOKE + LATER + GRANT,
              RESTARTS),
          limit(
              "its ticket returns: it is promoted again",
              ROLE_WITH_TICKET,
              REVOKE + LATER + GRANT,
              PROMOTED_AGAIN));

  private HoldLimits() {}

  private static Limit limit(String title, Setup cluster, String events, String result) {
    return new Limit(title, cluster, events, result, true);
  }

  private static Limit preference(String title, Setup cluster, String events, String result) {
    return new Limit(title, cluster, events, result, false);
  }

  private static Setup single(String keys) {
    return new Setup(
        "{primitive: held, %s}".formatted(keys),
        "{locate: held, on: a, score: 20}, {locate: held, on: b, score: 10}");
  }

  private static Setup onFail(String response) {
    return single(
        "agent: 'ocf:pacemaker:Dummy', operations: {monitor: {interval: 10s, on-fail: %s}}"
            .formatted(response));
  }

  private static Setup promotable(String options, String keys) {
    return new Setup(
        "{clone: service, options: {promotable: true, %s}, of: {primitive: held, %s}}"
            .formatted(options, keys),
        "{locate: service, on: a, role: Promoted, score: 200}, {locate: service, on: b, role: Promoted, score: 100}");
  }

  private static String option(String resource, String value) {
    return "resource-options: {resource: %s, values: {%s}}".formatted(resource, value);
  }
}
