package dev.drover.model.status;

import dev.drover.model.PacemakerState;
import dev.drover.model.SessionState;
import dev.drover.model.fact.ValueParser;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A typed property of a node. Its name and text are stored and replicated, so neither may change.
 *
 * @param parser returns null for an invalid text
 */
public record NodeFlag<T>(
    String name, Function<String, @Nullable T> parser, Function<T, String> formatter) {
  /** The flag of a node that holds the latest id of a start of its daemon. */
  public static final NodeFlag<String> DAEMON_START_ID = text("boot");

  /** The flag of a node that holds the latest id of a start of its machine. */
  public static final NodeFlag<String> MACHINE_START_ID = text("machine-start");

  /** The flag with the time at which a node last joined, in milliseconds since 1970. */
  public static final NodeFlag<Long> JOINED_AT = number("joined-at-ms", 18);

  /** The flag of a node that holds the id of the daemon start that fencing has completed. */
  public static final NodeFlag<String> FENCED_START_ID = text("fenced-boot");

  /**
   * The flag of a node that holds the id of a daemon start during fencing: it is unknown whether
   * fencing ended that start.
   */
  public static final NodeFlag<String> START_ID_DURING_FENCING = text("fencing-boot");

  /** The flag of a node that holds the serial number of its latest recorded result. */
  public static final NodeFlag<Long> LAST_RECORDED_SERIAL = number("taken-up", 18);

  /**
   * The flag with the time in milliseconds after which an unreachable node has certainly reset
   * itself by its watchdog. The node has promised this to its leader.
   */
  public static final NodeFlag<Long> SELF_FENCING_TIME = number("resets-within-ms", 9);

  /** The operator who requested fencing. It outlasts a withdrawal, but no fencing or reboot. */
  public static final NodeFlag<String> FENCING_REQUESTED = text("fencing-requested");

  /** When an operator last requested the fencing of this daemon's node. It outlasts the fencing. */
  public static final NodeFlag<String> FENCING_REQUEST_TIME = text("fencing-request-time");

  /** The flag with the number of consecutive failures to fence the node. */
  public static final NodeFlag<Integer> FENCING_FAILURES = count("fencing-failures");

  /** The flag with the number of consecutive failures to unfence the node. */
  public static final NodeFlag<Integer> UNFENCING_FAILURES = count("unfencing-failures");

  /**
   * The flag that is {@code 1} on remote and guest nodes that were informed about their
   * maintenance.
   */
  public static final NodeFlag<Boolean> IN_MAINTENANCE =
      new NodeFlag<>(
          "node_in_maintenance",
          text -> ValueParser.parseLong(text, 0) != 0,
          isSet -> isSet ? "1" : "0");

  /**
   * The flag that is {@code 1} if the node left the cluster cleanly while services kept running,
   * because the cluster could not or must not stop them. Their histories are kept.
   */
  public static final NodeFlag<Boolean> LEFT_RUNNING = mark("left-running");

  /** The flag of a fenced node that may still have its power, and was running a signer. */
  public static final NodeFlag<Boolean> ONLY_ISOLATED = mark("only-isolated");

  /**
   * The flag with the names of the resources that the cluster leaves alone on this node, without
   * instance number; {@code *} for all.
   */
  public static final NodeFlag<NameList> UNMANAGED_RESOURCES = names("unattended");

  /** The flag with the primitives that were configured when the node left with running services. */
  public static final NodeFlag<NameList> CONFIGURED_AT_SHUTDOWN =
      names(Claim.FLAG_PREFIX + "configured");

  /** The flag with the primitives that were configured when a claimed one was removed. */
  public static final NodeFlag<NameList> CONFIGURED_AT_REMOVAL =
      names(Claim.FLAG_PREFIX + "beside-removed");

  /** The flag of a node that is probed even without startup probes, until it boots. */
  public static final NodeFlag<Boolean> PROBES_REQUESTED = mark(Claim.FLAG_PREFIX + "probes");

  /** The flag that shows whether a leader that keeps no {@link Claim}s has changed the node. */
  public static final NodeFlag<String> CLAIMS_CURRENT_AT = text(Claim.FLAG_PREFIX + "current-at");

  /** The flag with the present {@link Refusal}s of operations on the node. */
  public static final NodeFlag<List<Refusal>> REFUSALS =
      new NodeFlag<>(Claim.FLAG_PREFIX + "refusals", Refusal::parse, Refusal::toFlag);

  /** The flag with the number of all {@link Refusal}s of operations on the node so far. */
  public static final NodeFlag<Integer> REFUSAL_COUNT = count(Claim.FLAG_PREFIX + "refusal-count");

  /** The flag with the {@link SessionState} of a remote or guest node in a running cluster. */
  public static final NodeFlag<SessionState> SESSION =
      new NodeFlag<>(
          "session", NodeFlag::parseSession, state -> state.name().toLowerCase(Locale.ROOT));

  /** The flag of a remote or guest node whose daemon has not connected in time, until it does. */
  public static final NodeFlag<Boolean> CONNECTION_TIMED_OUT = mark("connection-timed-out");

  /** The flag that is {@code 1} if a remote node was fenced, and has not been connected since. */
  public static final NodeFlag<Boolean> FENCED = mark("node_fenced");

  /** The flag with the latest accepted loss that the record of a node takes into account. */
  public static final NodeFlag<Long> LOSSES = number(Claim.FLAG_PREFIX + "losses", 18);

  /**
   * The flag of a member from which the other one has taken over without fencing, until it has its
   * vote again or is confirmed off. It holds the last index of the log that both had.
   */
  public static final NodeFlag<Long> SPLIT_INDEX = number("split-index", 18);

  /**
   * The flag of both members of a pair that may take over without fencing. The leader sets it once
   * such a configuration is committed, and both members have reported a release that knows it.
   */
  public static final NodeFlag<Boolean> TAKEOVER_AGREED = mark("takeover-agreed");

  /**
   * The flag of a member that the only voter has lost while fencing is disabled. Its services start
   * nowhere else, because the configuration permits no takeover, or the voter has no network.
   */
  public static final NodeFlag<Boolean> TAKEOVER_WITHHELD = mark("takeover-withheld");

  /** The flag of an exported node with the milliseconds since its boot, if they are known. */
  public static final NodeFlag<Long> UPTIME = number("uptime", 18);

  /** The flag with the last known state of Pacemaker on the node's machine. */
  public static final NodeFlag<PacemakerState> PACEMAKER =
      new NodeFlag<>(
          "pacemaker", text -> PacemakerState.parse(text).orElse(null), PacemakerState::text);

  /** The flag of a node that was asked to guard units, until it has removed all guards. */
  public static final NodeFlag<Boolean> HAS_START_GUARDS = mark("start-guards");

  /** The flag with the reason why a node could not write or remove the guards of its units. */
  public static final NodeFlag<String> START_GUARD_FAILURE = text("start-guard-failure");

  /**
   * The flag with the endpoints at which a signer has last answered with another key than its own.
   */
  public static final NodeFlag<NameList> WRONG_KEYS = names("wrong-keys");

  /** The flag with the endpoints at which a key answers without its signer during a maintenance. */
  public static final NodeFlag<NameList> UNMANAGED_KEYS = names("unmanaged-keys");

  /** The flag with the endpoints at which a client has reported blocks, but reports no key. */
  public static final NodeFlag<NameList> UNREPORTED_KEYS = names("unreported-keys");

  /** The flag with the addresses with which signers have last answered at their endpoints. */
  public static final NodeFlag<ReportedKeys> SIGNER_KEYS = keys("signer-keys");

  /** The same for followers. */
  public static final NodeFlag<ReportedKeys> FOLLOWER_KEYS = keys("follower-keys");

  /** The flag with the signers that had another database open when they last ran on the node. */
  public static final NodeFlag<NameList> MISPLACED_SIGNERS = names("misplaced-signers");

  /** The flag with the faults that the node's examinations have found. */
  public static final NodeFlag<List<ExaminationFault>> FAILED_EXAMINATIONS =
      new NodeFlag<>("failed-examinations", ExaminationFault::parse, ExaminationFault::toFlag);

  private static NodeFlag<String> text(String name) {
    return new NodeFlag<>(name, text -> text, text -> text);
  }

  private static NodeFlag<NameList> names(String name) {
    return new NodeFlag<>(name, NameList::new, NameList::text);
  }

  private static NodeFlag<ReportedKeys> keys(String name) {
    return new NodeFlag<>(name, ReportedKeys::parse, ReportedKeys::toFlag);
  }

  private static NodeFlag<Boolean> mark(String name) {
    return new NodeFlag<>(
        name, text -> ValueParser.parseLong(text, 0) > 0, isSet -> isSet ? "1" : "0");
  }

  private static NodeFlag<Integer> count(String name) {
    return new NodeFlag<>(
        name, text -> text.matches("\\d{1,9}") ? Integer.valueOf(text) : null, Object::toString);
  }

  private static NodeFlag<Long> number(String name, int maxDigits) {
    Pattern valid = Pattern.compile("\\d{1," + maxDigits + "}");
    return new NodeFlag<>(
        name, text -> valid.matcher(text).matches() ? Long.valueOf(text) : null, Object::toString);
  }

  private static @Nullable SessionState parseSession(String text) {
    return Stream.of(SessionState.values())
        .filter(state -> state.name().equalsIgnoreCase(text))
        .findFirst()
        .orElse(null);
  }
}
