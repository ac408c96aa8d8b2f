package dev.drover.daemon.command.agents;

import dev.drover.protocol.CommandArguments;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Keeps the changes that the agents of a node request in order. A request that is repeated on
 * another link may still arrive on the first one, after a later change. So the sender numbers each
 * attempt, and the leader rejects those that were overtaken. On the event loop only.
 */
final class ToolChangeOrder {
  private static final String SEQUENCE = "sequence";
  private static final String ATTEMPT = "attempt";

  private record Attempt(String sequence, long number) {}

  private final Map<String, Attempt> latestByNode = new HashMap<>();

  /** Numbers the attempts of one daemon process. */
  static final class Sequence {
    private final String id;
    private long lastNumber;

    Sequence(RandomGenerator random) {
      this.id = Long.toHexString(random.nextLong());
    }

    /** Returns the arguments of a request with the next number. */
    Map<String, String> number(Map<String, String> arguments) {
      Map<String, String> numbered = new HashMap<>(arguments);
      numbered.put(SEQUENCE, id);
      numbered.put(ATTEMPT, Long.toString(++lastNumber));
      return numbered;
    }
  }

  /** Returns false if a later attempt of the node has arrived. Queries have no numbers. */
  boolean accept(String node, CommandArguments arguments) {
    String sequence = arguments.get(SEQUENCE);
    if (sequence == null) {
      return true;
    }
    Attempt attempt = new Attempt(sequence, Long.parseLong(arguments.require(ATTEMPT)));
    Attempt latest = latestByNode.get(node);
    if (latest != null && latest.sequence.equals(sequence) && latest.number > attempt.number) {
      return false;
    }
    latestByNode.put(node, attempt);
    return true;
  }
}
