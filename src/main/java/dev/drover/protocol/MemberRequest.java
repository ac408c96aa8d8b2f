package dev.drover.protocol;

import static dev.drover.protocol.MemberRequests.NODE;
import static dev.drover.protocol.MemberRequests.RESOURCE;
import static dev.drover.protocol.MemberRequests.asNames;
import static dev.drover.protocol.MemberRequests.with;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.rules.CompiledPolicy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request that one node sends to another. {@link MemberRequests} reads it. */
public sealed interface MemberRequest {
  /** Returns the arguments as they are sent. */
  default Map<String, String> arguments() {
    return Map.of();
  }

  /** Returns the message for this request, on behalf of an operator or a node. */
  default CommandRequest sentFor(String requester) {
    return new CommandRequest(0, requester, MemberRequests.verbOf(getClass()), arguments());
  }

  /** A request about the agents and services of a node, which worker nodes answer too. */
  sealed interface NodeQuestion extends MemberRequest {}

  /**
   * A question that names its receiver, because a member that does not know it forwards it to the
   * leader.
   */
  sealed interface Addressed extends NodeQuestion {
    String node();
  }

  /** Asks which of some agents are not installed. */
  @Verb("member-check-agents")
  record FindMissingAgents(List<String> agents) implements NodeQuestion {
    @Override
    public Map<String, String> arguments() {
      return asNames(agents);
    }
  }

  /** Asks for the names of all agents. */
  @Verb("member-list-agents")
  record ListInstalledAgents() implements NodeQuestion {}

  /** Asks for the metadata of one agent, as it prints them. */
  @Verb("member-agent-metadata")
  record ReadMetadata(String agent) implements NodeQuestion {
    @Override
    public Map<String, String> arguments() {
      return Map.of("agent", agent);
    }
  }

  /** Asks which of some services the machine starts at boot. */
  @Verb("member-autostart")
  record FindAutostarted(String node, List<String> services) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return with(NODE, node, asNames(services));
    }
  }

  /** Asks how some units are defined. */
  @Verb("member-units")
  record DescribeUnits(String node, List<String> units) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return with(NODE, node, asNames(units));
    }
  }

  /**
   * Asks for the last lines of a unit in the journal.
   *
   * @param until the time of the last line, in seconds since 1970; 0 for the present
   */
  @Verb("member-journal")
  record ReadJournal(String node, String unit, long until) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return Map.of(NODE, node, "unit", unit, "until", Long.toString(until));
    }
  }

  /** Asks for the milliseconds since the machine has booted; 0 if they are unknown. */
  @Verb("member-uptime")
  record ShowUptime() implements NodeQuestion {}

  /** Asks for a {@link ClockReading}. */
  @Verb("member-clock")
  record ReadClock(String node) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return Map.of(NODE, node);
    }
  }

  /** Asks which references name a secret file that the node can read. */
  @Verb("member-secret-files")
  record FindReadableSecrets(List<String> references) implements NodeQuestion {
    @Override
    public Map<String, String> arguments() {
      return asNames(references);
    }
  }

  /** Asks to guard the units of some resources, and no others. */
  @Verb("member-guard-units")
  record GuardUnits(String node, Map<String, String> agentsByResource) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return with(NODE, node, agentsByResource);
    }
  }

  /** Asks whether the site file has {@code reach} addresses. */
  @Verb("member-has-reach")
  record HasReach(String node) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return Map.of(NODE, node);
    }
  }

  /** Asks for the states of all running health checks. */
  @Verb("member-check-states")
  record ListCheckStates() implements NodeQuestion {}

  /** Asks the running checks that set an attribute to read and publish their block time now. */
  @Verb("member-read-block-time")
  record ReadBlockTime(String attribute) implements NodeQuestion {
    @Override
    public Map<String, String> arguments() {
      return Map.of("attribute", attribute);
    }
  }

  /** Asks to run the health check with these options once. */
  @Verb("member-try-check")
  record TryCheck(String resource, Map<String, String> options) implements NodeQuestion {
    @Override
    public Map<String, String> arguments() {
      return with(RESOURCE, resource, options);
    }
  }

  /**
   * Asks for the result of an examination.
   *
   * @param examination as JSON, because the node may not know its kind
   * @param isRequested whether an operator waits for the result
   */
  @Verb("member-examine")
  record Examine(String node, String examination, boolean isRequested) implements Addressed {
    @Override
    public Map<String, String> arguments() {
      return Map.of(
          NODE, node, "examination", examination, "requested", Boolean.toString(isRequested));
    }
  }

  /** Asks to end all examinations of fencing devices. */
  @Verb("member-free-devices")
  record FreeDevices() implements NodeQuestion {}

  /** Asks the leader to record the test of a fencing device by a member. */
  @Verb("member-device-tested")
  record RecordDeviceTest(String member, String device, @Nullable String failure)
      implements MemberRequest {
    @Override
    public Map<String, String> arguments() {
      return ArgumentBinding.write(this).values();
    }
  }

  /**
   * Asks a member whether it can use some rules, given by the names of their files.
   *
   * @param tried the classes that have passed the leader's trial; null for a member of 0.7.0, which
   *     would take them for a file
   */
  @Verb(CompileRules.VERB)
  record CompileRules(Map<String, String> files, @Nullable CompiledPolicy tried)
      implements MemberRequest {
    static final String VERB = "member-check-policy";

    @Override
    public Map<String, String> arguments() {
      return MemberRequests.withTried(tried, files);
    }
  }

  /** Asks the same for rules that a cluster has accepted before, such as those of a backup. */
  @Verb(CompileStoredRules.VERB)
  record CompileStoredRules(Map<String, String> files, @Nullable CompiledPolicy tried)
      implements MemberRequest {
    static final String VERB = "member-check-stored-policy";

    @Override
    public Map<String, String> arguments() {
      return MemberRequests.withTried(tried, files);
    }
  }

  /**
   * Asks a member for its revisions of the policy, unless they have this digest.
   *
   * @param index that of the entry which has applied the leader's rules
   */
  @Verb("member-policy-history")
  record ShowPolicyHistory(long index, String digest) implements MemberRequest {
    @Override
    public Map<String, String> arguments() {
      return ArgumentBinding.write(this).values();
    }
  }

  /** Asks for the condition of the machine and its daemon. */
  @Verb("member-condition")
  record ShowCondition() implements MemberRequest {}

  /** Asks a voter for the leader that it follows and reaches; the answer is empty without one. */
  @Verb("member-followed-leader")
  record ShowFollowedLeader() implements MemberRequest {}

  /** Asks a member that decides for itself alone for the state of its node. */
  @Verb("member-own-state")
  record ShowOwnState() implements MemberRequest {}

  /** Tells the receiver that nobody waits any more for a request that a member has sent. */
  @Verb("member-client-left")
  record ClientLeft(String member, long requestId) implements MemberRequest {
    @Override
    public Map<String, String> arguments() {
      return Map.of("member", member, "number", Long.toString(requestId));
    }
  }

  /** Asks the daemon of a node to stop. */
  @Verb("member-stop-daemon")
  record StopDaemon(String node) implements MemberRequest {
    @Override
    public Map<String, String> arguments() {
      return Map.of("node", node);
    }
  }

  /** Tells a member that the daemon of a worker node restarts. */
  @Verb("plan-exit")
  record AnnounceExit() implements MemberRequest {}
}
