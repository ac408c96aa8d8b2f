package dev.drover.daemon.simulation;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fault, or something that an operator does.
 *
 * @param trigger what the step waits for after its time, for at most {@link #TRIGGER_WAIT}
 * @param node a machine, {@link #LEADER}, {@link #HOST} or {@link #SUBJECT}
 * @param argument depends on the kind; empty if it has none
 * @param durationMillis when the fault ends; 0 if it has no end
 * @param event the line of the trace that the step waits for in place of a trigger, or null
 */
public record Step(
    long atMillis,
    Trigger trigger,
    Kind kind,
    String node,
    String argument,
    long durationMillis,
    @Nullable EventPattern event) {
  static final Duration TRIGGER_WAIT = Duration.ofSeconds(30);

  /** The member that led last. */
  static final String LEADER = "leader";

  /** The node on which {@code web} started last. */
  public static final String HOST = "host";

  /** The node on which {@code db} is promoted, or else the {@link #HOST}. */
  static final String PRIMARY = "primary";

  /** The first member that is not the {@link #HOST}. */
  public static final String BYSTANDER = "bystander";

  /** The node on which the machine of the guest node ran last. */
  static final String HYPERVISOR = "hypervisor";

  /** The node that the trigger concerns. */
  static final String SUBJECT = "subject";

  /** In place of the number of a link, the one that carries the node's assignments. */
  static final String USED_LINK = "used";

  /** The moments at which faults do most harm. */
  public enum Trigger {
    NOW,
    /** A start, stop, promotion or demotion is about to be sent to the subject. */
    ASSIGNMENT,
    /** The subject runs such an operation. */
    OPERATION,
    /** The subject asks for votes. */
    ELECTION,
    /** The subject is to be fenced. */
    FENCING,
    /** The subject gains or loses its vote. */
    VOTER_CHANGE,
    /** The subject's daemon has opened its port. */
    DAEMON_START,
    /** The subject has just been disturbed by another step. */
    FAULT
  }

  /** What happens to the node. Each seed draws from the kinds up to {@link #SHUT_DOWN}. */
  public enum Kind {
    POWER_LOSS,
    POWER_ON,
    /** Agents continue, and systemd starts a new daemon. */
    KILL_DAEMON,
    /** The same, and the new daemon needs the duration to start. */
    KILL_AND_START_SLOWLY,
    PAUSE_DAEMON,
    PAUSE_EVENT_LOOP,
    /** Kills the daemon, and deletes its log. */
    WIPE_DISK,
    FILL_DISK,
    /** Sets the wall clock ahead by the argument in seconds. */
    JUMP_CLOCK,
    /** Cuts all links of the node, and its path to the power switch. */
    ISOLATE,
    /** Separates the node and those in the argument from the others. All reach the power switch. */
    PARTITION,
    /** Cuts all links between the node and the one in the argument. */
    SEPARATE,
    /** Cuts the path from the node to the power switch. */
    LOSE_POWER_SWITCH,
    /** Cuts the link with the number in the argument. */
    CUT_LINK,
    /** Drops what the node sends on one link. */
    DROP_SENT,
    /** Drops what the node should receive on one link. */
    DROP_RECEIVED,
    /** Drops what the node sends on one link, and 0.3 s later all. */
    FADE_LINK,
    LOSE_PACKETS,
    BLOCK_REPLICATION,
    DEVICE_FAILS,
    DEVICE_HANGS,
    DEVICE_ACTS_SILENTLY,
    /** Ends the service in the argument, wherever it runs. */
    KILL_SERVICE,
    /** The task in the argument fails on the node; {@code start:web} only for one service. */
    AGENT_FAILS,
    AGENT_HANGS,
    APPLY,
    /** Moves the resource in the argument to the node. */
    MOVE,
    STANDBY,
    MAINTENANCE,
    CLEANUP,
    SET_ATTRIBUTE,
    /** Sets a transient attribute of the node in the argument, as an agent on the node does. */
    SET_TRANSIENT_ATTRIBUTE,
    /** Confirms that a machine is off, if it is. */
    CONFIRM_OFF,
    RESTART,
    SHUT_DOWN,
    /** Breaks the service in the argument on the node, so that only its checks notice. */
    HANG_SERVICE,
    /** The chain halts. With the argument {@code ahead}, the node has one block more. */
    HALT_CHAIN,
    /** The node follows the chain 200 blocks behind, or as many as the argument says. */
    LAG,
    /** Like {@link #JUMP_CLOCK}, but the clock is corrected at the end of the step. */
    WRONG_CLOCK,
    /** The node reports the height 0. */
    LOSE_DATABASE,
    /** Stops the daemon in order, and then restarts the machine. */
    REBOOT,
    /** Moves the resource in the argument to the node, and clears the move when the step ends. */
    MOVE_AND_CLEAR,
    /** Asks for a switchover of the resource in the argument to the node, and does not wait. */
    SWITCHOVER,
    /** Does to the node what the argument says: see {@link ChangingNodes#change}. */
    CHANGE_NODES,
    /** Applies the cluster file with the edits in the argument: see {@link ClusterFile#edit}. */
    CONFIGURE,
    /** The same, repeated until it is acknowledged. */
    CONFIGURE_FOR_GOOD,
    /** Confirms on the other members, with {@code --accept-data-loss}, that a machine is off. */
    CONFIRM_ACCEPTING_LOSS,
    /** Confirms on the other members that a machine is off, without checking that. */
    CONFIRM_UNCHECKED,
    /** Deletes the log, even if no other member has the latest one. */
    LOSE_LOG,
    /** An operator moves the service in the argument to the node, without the cluster. */
    MOVE_BY_HAND,
    /** The same, but only if the cluster does not manage the service, and no agent is at work. */
    MOVE_IF_UNMANAGED,
    /** Something outside the cluster starts the service in the argument on the node. */
    FOREIGN_START,
    /** The service in the argument must not run on the node, but may still be stopping. */
    EXPECT_ABSENT,
    /** If the cluster waits for an operator, applies the remedy: see {@link Remedies}. */
    FOLLOW_STATUS,
    /** The next decision of any member throws an exception. */
    DECISION_THROWS,
    /** The service in the argument must run on some node. */
    EXPECT_RUNNING,
    /** The service in the argument must not be active on any node. */
    EXPECT_STOPPED,
    /** From now on, the service in the argument must run on the node. */
    PROTECT,
    /** Until the step ends, only the node passes the role check of the service in the argument. */
    EXPECT_ROLE_CHECK,
    /** Writes the node's {@code status} to the trace. */
    SHOW_STATUS,
    /**
     * Syncs of the node's disk block until the step ends; with the argument {@code all}, all
     * writes.
     */
    HANG_DISK,
    /** Writes to the node's disk fail until the step ends. */
    READ_ONLY_DISK,
    /** Each sync of the node's disk takes the milliseconds in the argument until the step ends. */
    SLOW_SYNCS,
    /** Restarts the daemon, which takes longer to open its port by the seconds in the argument. */
    RESTART_SLOWLY,
    /** Kills the daemon, and damages the latest snapshot of its log. */
    DAMAGE_SNAPSHOT,
    /** Each daemon exits after the seconds in the argument, or after up to 3 s without one. */
    CRASH_LOOP,
    /** Ends the service in the argument on the node only. */
    KILL_INSTANCE,
    /** Until the step ends, a start of the service in the argument takes 90 s on the node. */
    START_SLOWLY,
    /** The health checks fail on the node, although its services run. */
    CHECKS_FAIL,
    /** Moves the promoted role of the clone in the argument to the node. */
    MOVE_PROMOTED,
    /** The service in the argument must be promoted on the node. */
    EXPECT_PROMOTED,
    /** Runs {@code stonith fence}. */
    FENCE,
    /** Cuts all links of all nodes, and their paths to the power switch and the reach address. */
    SWITCH_OUTAGE,
    /** Each command to the fencing device takes longer by the seconds in the argument. */
    DEVICE_IS_SLOW,
    /** Takes the carrier from the first link, which also leads to the power switch. */
    PULL_CLIENT_CABLE
  }

  private static final Pattern FORMAT =
      Pattern.compile(
          "([\\d.]+)s (?:on ([a-z-]+|\"[^\"]+\") )?([a-z-]+) (\\S+)(?: (?!for )(\\S+))?(?: for ([\\d.]+)s)?");

  public Step(
      long atMillis,
      Trigger trigger,
      Kind kind,
      String node,
      String argument,
      long durationMillis) {
    this(atMillis, trigger, kind, node, argument, durationMillis, null);
  }

  /** Reads a line such as {@code 12.5s on operation kill-daemon subject}. */
  public static Step parse(String line) {
    Matcher words = FORMAT.matcher(line);
    if (!words.matches()) {
      throw new IllegalArgumentException(
          "found `" + line + "`, expected `TIME [on TRIGGER] KIND NODE [ARGUMENT] [for TIME]`");
    }
    String awaited = Objects.requireNonNullElse(words.group(2), word(Trigger.NOW));
    boolean isEvent = awaited.startsWith("\"");
    return new Step(
        millis(words.group(1)),
        isEvent ? Trigger.NOW : constant(Trigger.class, awaited),
        constant(Kind.class, words.group(3)),
        words.group(4),
        Objects.requireNonNullElse(words.group(5), ""),
        words.group(6) == null ? 0 : millis(words.group(6)),
        isEvent ? new EventPattern(awaited.replace("\"", "")) : null);
  }

  static long millis(String seconds) {
    return new BigDecimal(seconds).movePointRight(3).longValueExact();
  }

  static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
  }

  public static <E extends Enum<E>> E constant(Class<E> type, String word) {
    return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String toString() {
    return seconds(atMillis)
        + (trigger == Trigger.NOW ? "" : " on " + word(trigger))
        + (event == null ? "" : " on " + event)
        + " "
        + word(kind)
        + " "
        + node
        + (argument.isEmpty() ? "" : " " + argument)
        + (durationMillis == 0 ? "" : " for " + seconds(durationMillis));
  }
}
