package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes an operation of a primitive, with defaults applied. If {@code configured} is false, the
 * fact exists only if the operation has a {@link RecordedResult}. In {@code 8-verify}, it also
 * exists for the start, stop, promotion and demotion of every configured primitive.
 *
 * @param id the configured id; empty if only defaults apply
 * @param resource the primitive's base name
 * @param name the operation's name; {@code probe} for a monitor that does not recur
 * @param intervalMs the interval in milliseconds; 0 if it does not recur
 * @param configured true for a configured operation, and for a monitor that Drover adds for health
 *     checks or role commands
 * @param options its options by name, such as {@code timeout}, {@code on-fail} and {@code role},
 *     including the configured operation defaults
 */
@InputFact(from = Stage.ASSESS)
public record Operation(
    String id,
    String resource,
    @NamesTask(TaskRange.OPERATION) String name,
    long intervalMs,
    boolean configured,
    Map<String, String> options)
    implements HasOptions {
  /** The timeout of an operation without a configured one, in milliseconds. */
  public static final long DEFAULT_TIMEOUT_MS = 20_000;

  /** Uses only parts that are nearly unique, because facts are looked up very often. */
  @Override
  public int hashCode() {
    return 31 * (31 * resource.hashCode() + name.hashCode()) + Long.hashCode(intervalMs);
  }

  /** Whether the operation has an interval. */
  public boolean recurs() {
    return intervalMs > 0;
  }

  /**
   * Whether an operation of this name may have an interval. A start, stop, promotion, demotion,
   * {@code reload-agent} or step of a live migration may not.
   */
  public boolean canRecur() {
    return switch (Task.find(name)) {
      case START, STOP, PROMOTE, DEMOTE, RELOAD_AGENT, MIGRATE_TO, MIGRATE_FROM -> false;
      default -> true;
    };
  }

  /** The value of the on-fail option; null if it is not set or not known. */
  public @Nullable OnFail onFail() {
    return OnFail.parse(option("on-fail")).orElse(null);
  }

  /** Whether a positive timeout is configured. Otherwise the node allows what the service needs. */
  public boolean hasStatedTimeout() {
    return millis("timeout") > 0;
  }

  /** The timeout in milliseconds; without a stated one 20 000, the least that a node allows. */
  public long timeoutMs() {
    long configured = millis("timeout");
    return configured > 0 ? configured : DEFAULT_TIMEOUT_MS;
  }

  /**
   * The value of the option {@code role}; {@link Role#UNKNOWN} if it is not set. A recurring
   * operation without a role runs where the resource is active and not promoted.
   */
  public Role role() {
    return role("role");
  }

  @Override
  public String toString() {
    return "operation "
        + name
        + " of "
        + resource
        + (intervalMs > 0 ? " every " + intervalMs + " ms" : "");
  }
}
