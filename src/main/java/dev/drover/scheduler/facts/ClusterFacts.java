package dev.drover.scheduler.facts;

import dev.drover.model.NodeKind;
import dev.drover.model.SessionState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.ConnectionTimedOut;
import dev.drover.model.fact.CurrentTime;
import dev.drover.model.fact.FencingFailed;
import dev.drover.model.fact.Leader;
import dev.drover.model.fact.LeftWithRunningServices;
import dev.drover.model.fact.MarkedServices;
import dev.drover.model.fact.NoFencingDevice;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.NodeMembership;
import dev.drover.model.fact.NotifiedOfMaintenance;
import dev.drover.model.fact.OnlyIsolated;
import dev.drover.model.fact.PacemakerOnNode;
import dev.drover.model.fact.ProbesRequested;
import dev.drover.model.fact.Quorum;
import dev.drover.model.fact.RemoteNodeReported;
import dev.drover.model.fact.SelfFencingNode;
import dev.drover.model.fact.TakenOverWithoutFencing;
import dev.drover.model.fact.Ticket;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.fact.WorkerSession;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates the facts about cluster options, nodes, tickets and quorum. */
final class ClusterFacts {
  private ClusterFacts() {}

  static List<Object> of(
      ClusterState state, NodeTable nodes, Instant now, OptionDefaults defaults) {
    List<Object> facts = new ArrayList<>();
    ReportedClusterStatus status = state.status();
    facts.add(new CurrentTime(now.getEpochSecond()));
    facts.add(new Quorum(status.quorate(), status.quorate() || status.fenceWithoutQuorum()));
    options(state, now, defaults)
        .forEach((name, value) -> facts.add(new ClusterOption(name, value)));
    Configuration configuration = state.configuration();
    if (SafeToRunTwice.isMeantToReplaceFencing(configuration)) {
      facts.add(
          new MarkedServices(
              SafeToRunTwice.unmarkedServices(configuration),
              SafeToRunTwice.permitsTakeover(configuration)));
    }
    ClockLag clockLag = status.memory().clockLag();
    FencingCoverage deviceReach = FencingCoverage.of(configuration);
    for (NodeTable.NodeEntry node : nodes.entries()) {
      facts.add(new Node(node.id(), node.name(), node.kind(), node.order(), node.score().value()));
      node.attributes()
          .forEach((name, value) -> facts.add(new NodeAttribute(node.id(), name, value)));
      NodeState report = node.report();
      int failures = report == null ? 0 : report.get(NodeFlag.FENCING_FAILURES, 0);
      if (failures > 0) {
        facts.add(new FencingFailed(node.id(), failures));
      }
      if (node.kind() != NodeKind.GUEST && !deviceReach.covers(node.name())) {
        facts.add(new NoFencingDevice(node.id()));
      }
      if (report != null && report.has(NodeFlag.SPLIT_INDEX)) {
        facts.add(new TakenOverWithoutFencing(node.id()));
      }
      if (report != null && report.selfFencingTimeMs() > 0) {
        facts.add(new SelfFencingNode(node.id(), report.selfFencingTimeMs()));
      }
      if (report != null) {
        Optional.ofNullable(report.get(NodeFlag.PACEMAKER))
            .ifPresent(pacemaker -> facts.add(new PacemakerOnNode(node.id(), pacemaker)));
      }
      if (report != null
          && (report.hasLeftWithRunningResources() || state.awaitsLostMember(report))) {
        facts.add(new LeftWithRunningServices(node.id()));
        if (report.has(NodeFlag.ONLY_ISOLATED)) {
          facts.add(new OnlyIsolated(node.id()));
        }
      }
      SessionState session =
          report == null || node.kind() == NodeKind.MEMBER ? null : sessionOf(report);
      if (session != null) {
        facts.add(new WorkerSession(node.id(), session));
      }
      if (report != null && report.has(NodeFlag.CONNECTION_TIMED_OUT)) {
        facts.add(new ConnectionTimedOut(node.id()));
      }
      if (report != null && report.has(NodeFlag.PROBES_REQUESTED)) {
        facts.add(new ProbesRequested(node.id()));
      }
      if (session == SessionState.UNSEEN) {
        continue;
      }
      if (report != null && node.kind() != NodeKind.MEMBER) {
        facts.add(new RemoteNodeReported(node.id(), report.get(NodeFlag.FENCED, false)));
        if (report.get(NodeFlag.IN_MAINTENANCE, false)) {
          facts.add(new NotifiedOfMaintenance(node.id()));
        }
      } else if (report != null) {
        long joinedAt = joinedAt(report, clockLag);
        facts.add(
            new NodeMembership(
                node.id(),
                memberSince(
                    report.membershipStatus(),
                    report.hadDaemonOnline() ? joinedAt : now.getEpochSecond()),
                onlineSince(report.daemonStatus(), joinedAt),
                lowerCase(report.join()),
                lowerCase(report.expected())));
      }
    }
    if (status.leader() != null) {
      facts.add(new Leader(status.leader()));
    }
    for (TicketState ticket : status.tickets()) {
      facts.add(new Ticket(ticket.id(), ticket.granted(), ticket.standby()));
    }
    return facts;
  }

  /** Previews and simulations change only the membership of a node, which its session follows. */
  private static @Nullable SessionState sessionOf(NodeState report) {
    SessionState recorded = report.session();
    if (recorded == null || !recorded.isInUse()) {
      return recorded;
    }
    if (report.wentOffline()) {
      return SessionState.ABSENT;
    }
    return report.wasLost() ? SessionState.LOST : recorded;
  }

  /** Returns the value of each cluster option, defaults included. */
  private static Map<String, String> options(
      ClusterState state, Instant now, OptionDefaults defaults) {
    Map<String, String> options = new TreeMap<>(defaults.values());
    Map<String, String> configured =
        new LinkedHashMap<>(
            SettingResolver.resolve(state.configuration().options(), ConditionContext.atTime(now)));
    configured.forEach((name, value) -> {
      if (!defaults.booleanNames().contains(name)) {
        options.put(name, value.strip().toLowerCase(Locale.ROOT));
      } else if (ValueParser.isTrue(value) || ValueParser.isFalse(value)) {
        options.put(name, Boolean.toString(ValueParser.isTrue(value)));
      }
    });
    return options;
  }

  /** Returns when a node joined, in seconds since 1970; 1 if no leader has recorded that. */
  private static long joinedAt(NodeState report, ClockLag clockLag) {
    Long millis = report.get(NodeFlag.JOINED_AT);
    return millis == null ? 1 : Math.max(1, MemoryFacts.seconds(clockLag.toPresentClock(millis)));
  }

  private static long memberSince(@Nullable String reported, long joinedAt) {
    if (reported == null) {
      return -1;
    }
    if (ValueParser.isTrue(reported) && !reported.strip().equals("1")) {
      return joinedAt;
    }
    return ValueParser.isFalse(reported) ? 0 : ValueParser.parseLong(reported, -1);
  }

  private static long onlineSince(@Nullable String reported, long joinedAt) {
    if (reported == null || reported.equalsIgnoreCase("offline")) {
      return 0;
    }
    return reported.equalsIgnoreCase("online") ? joinedAt : ValueParser.parseLong(reported, 0);
  }

  private static String lowerCase(@Nullable String text) {
    return text == null ? "" : text.toLowerCase(Locale.ROOT);
  }
}
