package dev.drover.scheduler.explanation;

import dev.drover.model.NodeKind;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.fact.AnyManagedResource;
import dev.drover.model.fact.CanBeFenced;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.FencingAvailable;
import dev.drover.model.fact.LacksTicket;
import dev.drover.model.fact.LeftToPacemaker;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.QuorumPolicy;
import dev.drover.model.fact.RevocableFencing;
import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Explains why a node has to be fenced, why that does not happen, and what an operator can do. */
final class FencingExplainer {
  private final ExplanationContext context;
  private final ExecutionPolicy policy;

  FencingExplainer(ExplanationContext context) {
    this.context = context;
    this.policy = context.decision.executionPolicy();
  }

  /** Explains an unclean node. */
  Reason explainUnclean(NodeAssessment node) {
    return explain(node, "has to be fenced")
        .withFormerText(
            "%s has to be fenced, because %s".formatted(node.name(), node.uncleanReason()));
  }

  /** Explains the fencing that an action waits for. */
  Reason explainAwaited(NodeAssessment node) {
    int failures = countFailures(node);
    return explain(node, "has to be fenced first")
        .withFormerText(
            node.name()
                + " has to be fenced first"
                + (failures == 0
                    ? ""
                    : ", which has failed " + (failures == 1 ? "once" : failures + " times")));
  }

  private Reason explain(NodeAssessment node, String need) {
    List<Unclean> facts = context.conclusions.factsAbout(node.id(), Unclean.class, Unclean::node);
    List<StateReference> references =
        node.online() ? List.of() : List.of(new StateReference(Kind.NODE, node.name(), ""));
    String claim = "%s, because %s".formatted(need, describeCause(node, facts));
    Reason reason =
        new Reason(
            node.name() + " " + claim,
            new NodeObstacleFinder(context).findStates(node),
            references,
            List.of());
    if (node.kind() == NodeKind.GUEST) {
      return reason; // a restart of its container fences it
    }
    if (!context.isFenced(node)) {
      return reason
          .reworded(reason.text() + ", but is not fenced: " + findObstacle(node))
          .withAdvice(List.of(confirmation(node)));
    }
    int failures = countFailures(node);
    List<String> devices = findUsableDevices(node);
    if (devices.isEmpty() && policy.watchdogTimeout().isZero()) {
      return reason
          .reworded(
              "no fencing device can fence %s (%s), which %s%s"
                  .formatted(
                      node.name(),
                      describeMissingDevice(node),
                      claim,
                      failures == 0 ? "" : ", and " + describeFailures(failures, "")))
          .withAdvice(
              List.of(
                  new Advice(
                      "configure a device that can fence %s: it must be enabled, and list this name in `pcmk_host_list` or `pcmk_host_map`"
                          .formatted(node.name()),
                      List.of("stonith", "config")),
                  confirmation(node)));
    }
    if (failures == 0) {
      return reason;
    }
    String means = devices.isEmpty() ? " with its watchdog" : " with " + Reason.joinNames(devices);
    List<Advice> advice = new ArrayList<>();
    devices.stream()
        .findFirst()
        .ifPresent(
            device ->
                advice.add(
                    new Advice(
                        "repair the fencing device or the network path to it; the cluster keeps trying",
                        List.of("stonith", "test", device))));
    advice.add(confirmation(node));
    return reason
        .reworded(
            reason.text()
                + ", but "
                + Reason.withDetails(
                    describeFailures(failures, means),
                    context.fencingErrors.getOrDefault(node.name(), "")))
        .withAdvice(advice);
  }

  /** Returns the advice to tell the cluster that a node is off. */
  static Advice confirmation(NodeAssessment node) {
    return new Advice(
        "if you have checked that %s is powered off, confirm it; otherwise its services could run twice"
            .formatted(node.name()),
        List.of("fence", "confirm", "--it-is-off", node.name()));
  }

  private String describeCause(NodeAssessment node, List<Unclean> facts) {
    String reason = String.valueOf(node.uncleanReason());
    List<Unclean> named = facts.stream().filter(fact -> fact.reason().equals(reason)).toList();
    if (!node.hasReported() && node.kind() == NodeKind.MEMBER) {
      return "it has never joined the cluster (%s)"
          .formatted(context.describeOption("startup-fencing"));
    }
    if (named.stream()
        .anyMatch(
            fact -> context.conclusions.sources(fact, QuorumPolicy.class).findAny().isPresent())) {
      return "the cluster has no quorum (%s)".formatted(context.describeOption("no-quorum-policy"));
    }
    return named.stream()
        .flatMap(
            fact ->
                Stream.concat(
                    context.wording.describeFailureOnNode(fact, OnFail.FENCE).stream(),
                    context
                        .conclusions
                        .sources(fact, LacksTicket.class)
                        .map(
                            ticket ->
                                "%s ran there when the ticket `%s` was revoked (loss-policy=fence)"
                                    .formatted(ticket.resource(), ticket.ticket()))))
        .findFirst()
        .orElse(reason);
  }

  private int countFailures(NodeAssessment node) {
    return context
        .reportOf(node)
        .map(report -> report.failureCount(NodeState.FENCING_FAILURES))
        .orElse(0);
  }

  private static String describeFailures(int failures, String means) {
    return (failures == 1 ? "%d attempt%s has failed" : "%d attempts%s have failed")
        .formatted(failures, means);
  }

  /** Returns the option or mode because of which the transition does not fence a node. */
  String findObstacle(NodeAssessment node) {
    ConclusionIndex conclusions = context.conclusions;
    if (isDisabled()) {
      return "fencing is disabled (fencing-enabled=false)";
    } else if (conclusions.facts(FencingAvailable.class).isEmpty()) {
      return "there is no fencing device";
    } else if (!conclusions.facts(LeftToPacemaker.class).isEmpty()) {
      return "the services are left to Pacemaker (pacemaker-migration)";
    } else if (context.decision.assessment().management() == ManagementMode.MAINTENANCE) {
      return "the cluster is in maintenance (maintenance-mode=true)";
    } else if (node.uncleanReason() == null && node.maintenance()) {
      return node.name() + " is in maintenance";
    } else if (!context.decision.assessment().quorate()
        && conclusions.factsAbout(node.id(), CanBeFenced.class, CanBeFenced::node).isEmpty()) {
      return "the cluster has no quorum (%s)".formatted(context.describeOption("no-quorum-policy"));
    } else if (conclusions.facts(AnyManagedResource.class).isEmpty()) {
      return "the cluster manages no resource (`is-managed` or `maintenance`)";
    } else if (!conclusions
        .factsAbout(node.id(), RevocableFencing.class, RevocableFencing::node)
        .isEmpty()) {
      return "its connection is restored instead";
    }
    return node.uncleanReason() == null
        ? "no managed resource was active there"
        : "no rule concludes its fencing";
  }

  /** Returns whether the configuration disables fencing. */
  boolean isDisabled() {
    return !context
        .conclusions
        .factsAbout("fencing-enabled", ClusterOption.class, ClusterOption::name)
        .contains(new ClusterOption("fencing-enabled", "true"));
  }

  private List<FencingTargetOptions> devices() {
    return FencingTargetOptions.allOf(context.trace.state().configuration());
  }

  private List<String> findListingDevices(NodeAssessment node) {
    return devices().stream()
        .filter(device -> device.mayFence(node.name()))
        .map(FencingTargetOptions::id)
        .toList();
  }

  private List<List<String>> findLevels(NodeAssessment node) {
    return policy
        .fencingLevels()
        .getOrDefault(
            node.name(),
            FencingTopologyBuilder.build(context.trace.state(), context.trace.now())
                .levelsFor(node.name()));
  }

  /** Returns the devices that an online member may use for a node. */
  private List<String> findUsableDevices(NodeAssessment node) {
    List<String> others =
        context.decision.assessment().nodes().stream()
            .filter(each -> each.kind() == NodeKind.MEMBER && each.online() && !each.equals(node))
            .map(NodeAssessment::name)
            .toList();
    List<String> executors = others.isEmpty() ? List.of(node.name()) : others;
    List<String> usable =
        findListingDevices(node).stream()
            .filter(
                device ->
                    executors.stream()
                        .anyMatch(
                            member ->
                                !policy
                                    .deviceAccess()
                                    .excludedDevices(member, node.name())
                                    .contains(device)))
            .toList();
    List<List<String>> levels = findLevels(node);
    return levels.isEmpty()
        ? usable
        : levels.stream().filter(usable::containsAll).flatMap(List::stream).distinct().toList();
  }

  private String describeMissingDevice(NodeAssessment node) {
    List<String> listing = findListingDevices(node);
    List<String> inLevels = findLevels(node).stream().flatMap(List::stream).distinct().toList();
    List<String> clauses = new ArrayList<>();
    for (FencingTargetOptions device : devices()) {
      String id = device.id();
      if (!inLevels.isEmpty() && !inLevels.contains(id)) {
        continue;
      }
      if (!listing.contains(id)) {
        List<String> hosts = device.hosts().stream().sorted().toList();
        if (listing.isEmpty() || !inLevels.isEmpty()) {
          clauses.add(
              "`%s` of %s lists %s"
                  .formatted(
                      device.hostMap().isEmpty() ? "pcmk_host_list" : "pcmk_host_map",
                      id,
                      hosts.isEmpty() ? "no node" : "only " + Reason.joinNames(hosts)));
        }
      } else if (policy.deviceAccess().disabled().contains(id)) {
        clauses.add(id + " is disabled by target-role=Stopped");
      } else if (inLevels.isEmpty()
          || policy.deviceAccess().bannedByNode().values().stream()
              .anyMatch(banned -> banned.contains(id))) {
        clauses.add(id + " is banned from the other online members");
      }
    }
    return clauses.isEmpty() ? "its devices are not configured" : Reason.join(clauses, 2);
  }
}
