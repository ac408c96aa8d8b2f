package dev.drover.analysis.signer;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.DatabaseMismatch;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.Optional;

/** Finds signers and followers that are not known to use the database in their data directory. */
public final class DatabaseProblems extends ProblemSearch {
  public DatabaseProblems(ClusterObservation observation) {
    super(observation);
  }

  public List<ClusterProblem> find() {
    Configuration configuration = observation.state().configuration();
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      if (DataDirectory.of(signer, configuration).isPresent()) {
        observation.state().status().nodes().stream()
            .filter(NodeState::belongsToCluster)
            .forEach(node -> addNode(signer, node));
      }
    }
    return problems;
  }

  private void addNode(SignerConfig signer, NodeState node) {
    DatabaseUse.of(signer.resource(), node).ifPresent(use -> addSigner(signer, node, use));
    DatabaseMismatch.findOfLastRun(signer, node)
        .ifPresent(cause ->
            error(
                ProblemId.SIGNER_DATABASE_DIFFERS,
                signer.resource(),
                cause + ", so it cannot be handed over to that node",
                RemedyKind.CONFIRM_SIGNER_DATABASE.of(signer.resource(), node.name())));
    for (String follower : signer.followers()) {
      if (!follower.equals(signer.resource())) {
        DatabaseUse.of(follower, node)
            .or(() -> findMissingReport(signer, follower, node))
            .ifPresent(use -> addFollower(signer, follower, node, use));
      }
    }
  }

  /** A node reports the database before the first block, unless its release knows of none. */
  private static Optional<DatabaseUse> findMissingReport(
      SignerConfig signer, String follower, NodeState node) {
    boolean reportsBlocks =
        node.attributes().containsKey(signer.attribute())
            && !node.claims(follower::equals).isEmpty()
            && node.claims(signer.resource()::equals).isEmpty();
    return reportsBlocks
        ? Optional.of(DatabaseUse.unknown("the node does not report it, as before release 0.8.0"))
        : Optional.empty();
  }

  /** A signer that has no database open may still be starting. */
  private void addSigner(SignerConfig signer, NodeState node, DatabaseUse use) {
    String name = signer.resource();
    if (use.kind() == DatabaseUse.Kind.ELSEWHERE) {
      error(
          ProblemId.SIGNER_DATABASE_DIFFERS,
          name,
          "%s. A follower does not keep that database current, so %s can sign old heights again when it returns to %s"
              .formatted(
                  use.describeMismatch(name, node.name(), signer.dataDirectory()),
                  name,
                  node.name()),
          RemedyKind.CORRECT_SIGNER_DATABASE.of(name));
    } else if (use.kind() == DatabaseUse.Kind.UNKNOWN) {
      addUnknown(signer, name, node, use);
    }
  }

  private void addFollower(SignerConfig signer, String follower, NodeState node, DatabaseUse use) {
    if (use.isMismatch()) {
      error(
          ProblemId.FOLLOWER_DATABASE_DIFFERS,
          follower,
          "%s. Its blocks do not count, so %s cannot be handed over to %s"
              .formatted(
                  use.describeMismatch(follower, node.name(), signer.dataDirectory()),
                  signer.resource(),
                  node.name()),
          RemedyKind.CORRECT_FOLLOWER_DATABASE.of(follower));
    } else if (use.kind() == DatabaseUse.Kind.UNKNOWN) {
      addUnknown(signer, follower, node, use);
    }
  }

  private void addUnknown(SignerConfig signer, String client, NodeState node, DatabaseUse use) {
    warning(
        ProblemId.DATABASE_UNCONFIRMED,
        client,
        "Drover cannot see whether %s on %s uses the database in %s: %s. Its blocks count all the same"
            .formatted(client, node.name(), signer.dataDirectory(), use.detail()),
        RemedyKind.COMPARE_DATABASES.of(node.name()));
  }
}
