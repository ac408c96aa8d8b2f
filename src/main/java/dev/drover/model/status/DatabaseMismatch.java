package dev.drover.model.status;

import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.signer.SignerConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds out whether the blocks of a node's follower say nothing about its signer's database. */
public final class DatabaseMismatch {
  private DatabaseMismatch() {}

  /** Returns the cause as a clause; empty if none is known. */
  public static Optional<String> find(SignerConfig signer, NodeState node) {
    if (signer.dataDirectory().isEmpty()) {
      return Optional.empty();
    }
    return findOfFollower(signer, node)
        .or(() -> findOfIdleSigner(signer, node))
        .or(() -> findOfLastRun(signer, node));
  }

  /** Whether one of the clients uses another database. A follower that stops has none open. */
  public static boolean showsOtherDatabase(SignerConfig signer, NodeState node) {
    boolean isFollowerElsewhere =
        signer.followers().stream()
            .flatMap(follower -> DatabaseUse.of(follower, node).stream())
            .anyMatch(use -> use.kind() == DatabaseUse.Kind.ELSEWHERE);
    return !signer.dataDirectory().isEmpty()
        && (isFollowerElsewhere
            || findOfIdleSigner(signer, node).or(() -> findOfLastRun(signer, node)).isPresent());
  }

  /** Returns the cause if the signer used another database before it ended on a node. */
  public static Optional<String> findOfLastRun(SignerConfig signer, NodeState node) {
    return node.get(NodeFlag.MISPLACED_SIGNERS, NameList.NONE).contains(signer.resource())
            && node.claims(signer.resource()::equals).isEmpty()
        ? Optional.of(
            "%s did not use the database in %s when it last ran on %s"
                .formatted(signer.resource(), signer.dataDirectory(), node.name()))
        : Optional.empty();
  }

  /** Returns the causes for a signer, by the name of the node. */
  public static Map<String, String> findAll(String signer, ClusterState state) {
    Map<String, String> causes = new HashMap<>();
    for (SignerConfig each : SignerConfig.in(state.configuration())) {
      if (each.resource().equals(signer)) {
        for (NodeState node : state.status().nodes()) {
          find(each, node).ifPresent(cause -> causes.put(node.name(), cause));
        }
      }
    }
    return causes;
  }

  private static Optional<String> findOfFollower(SignerConfig signer, NodeState node) {
    return signer.followers().stream()
        .filter(follower -> !follower.equals(signer.resource()))
        .flatMap(follower ->
            DatabaseUse.of(follower, node)
                .filter(DatabaseUse::isMismatch)
                .map(use -> use.describeMismatch(follower, node.name(), signer.dataDirectory()))
                .stream())
        .findFirst();
  }

  private static Optional<String> findOfIdleSigner(SignerConfig signer, NodeState node) {
    var subject = new ExaminationSubject(ExaminationKind.DATABASE, signer.resource(), "");
    return ExaminationFault.of(node).stream()
        .filter(fault -> fault.subject().equals(subject))
        .findFirst()
        .map(fault -> "on %s, %s".formatted(node.name(), fault.reason()));
  }
}
