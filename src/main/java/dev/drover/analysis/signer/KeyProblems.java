package dev.drover.analysis.signer;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.format.report.AssessmentReport;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedKeys;
import dev.drover.model.status.SignerConflict;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds clients that have the validator's key and must not, and signers that lack it. */
public final class KeyProblems extends ProblemSearch {
  public KeyProblems(ClusterObservation observation) {
    super(observation);
  }

  public List<ClusterProblem> find() {
    ClusterState state = observation.state();
    SignerConflict.underPresentNames(state).stream()
        .filter(conflict -> state.configuration().findResource(conflict.resource()).isPresent())
        .forEach(this::addConflict);
    List<KeyEndpoint> endpoints = KeyEndpoint.in(state.configuration());
    for (KeyEndpoint endpoint : endpoints) {
      Set<String> signerKeys = findSignerKeys(endpoint.signer(), endpoints);
      for (NodeState node : state.status().nodes()) {
        if (node.belongsToCluster()) {
          addAnswers(endpoint, node);
          node.get(NodeFlag.FOLLOWER_KEYS, ReportedKeys.NONE)
              .at(endpoint.name())
              .filter(signerKeys::contains)
              .ifPresent(address -> addSharedKey(endpoint.signer(), node, address));
        }
      }
    }
    return problems;
  }

  /** The signer may answer at another port than its follower. */
  private Set<String> findSignerKeys(SignerConfig signer, List<KeyEndpoint> endpoints) {
    Set<String> addresses = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (NodeState node : observation.state().status().nodes()) {
      ReportedKeys reported = node.get(NodeFlag.SIGNER_KEYS, ReportedKeys.NONE);
      endpoints.stream()
          .filter(endpoint -> endpoint.signer().equals(signer))
          .forEach(endpoint -> reported.at(endpoint.name()).ifPresent(addresses::add));
    }
    return addresses;
  }

  /** Nothing is stopped, because a stored cluster may use a remote signer without stating it. */
  private void addSharedKey(SignerConfig signer, NodeState node, String address) {
    error(
        ProblemId.FOLLOWER_SHARES_KEY,
        signer.resource(),
        "The follower on %s reports the same key as %s (%s), so the validator may be signing twice"
            .formatted(node.name(), signer.resource(), address),
        RemedyKind.NAME_SHARED_KEY.of(signer.resource(), address));
  }

  private void addConflict(SignerConflict conflict) {
    String name = conflict.resource();
    String time = AssessmentReport.date(Instant.ofEpochMilli(conflict.time()));
    if (conflict.kind() == SignerConflict.Kind.STRAY_KEY) {
      error(
          ProblemId.OTHER_SIGNER,
          name,
          "The key of %1$s answered at %2$s on %3$s, which may not sign, so another signer was detected. %1$s signs nowhere until you clean it up"
              .formatted(name, time, conflict.node()),
          RemedyKind.STOP_OTHER_SIGNER.of(name));
    } else if (conflict.kind() == SignerConflict.Kind.FOLLOWER_KEY) {
      String outlook =
          conflict.mayFollowerRun(observation.state())
              ? "It has not stopped yet"
              : "It stays stopped until you clean it up";
      error(
          ProblemId.FOLLOWER_HAS_KEY,
          name,
          "%s on %s answered with the validator's key at %s, so the validator may have signed twice. %s"
              .formatted(name, conflict.node(), time, outlook),
          RemedyKind.REPLACE_FOLLOWER_KEY.of(name));
    }
  }

  private void addAnswers(KeyEndpoint endpoint, NodeState node) {
    String signer = endpoint.signer().resource();
    if (node.get(NodeFlag.WRONG_KEYS, NameList.NONE).contains(endpoint.name())) {
      error(
          ProblemId.SIGNER_LACKS_KEY,
          signer,
          "%s on %s has loaded another key than that of %s, so it does not sign for the validator"
              .formatted(signer, node.name(), endpoint.signer().key().address()),
          RemedyKind.CORRECT_SIGNER_KEY.of(signer));
    }
    if (node.get(NodeFlag.UNREPORTED_KEYS, NameList.NONE).contains(endpoint.name())) {
      warning(
          ProblemId.PROTECTION_ABSENT,
          signer,
          "The client on %s does not report its key, so a second client with the key of %s would go unnoticed there"
              .formatted(node.name(), signer),
          RemedyKind.EXPOSE_LOADED_KEY.of());
    }
    if (node.get(NodeFlag.UNMANAGED_KEYS, NameList.NONE).contains(endpoint.name())) {
      error(
          ProblemId.OTHER_SIGNER,
          signer,
          "The key of %s answers on %s, where the cluster does not let it sign. Nothing is stopped, because the client there is unmanaged or in maintenance"
              .formatted(signer, node.name()),
          RemedyKind.KEEP_ONE_SIGNER.of());
    }
  }
}
