package dev.drover.controller.signer;

import dev.drover.controller.dispatch.WorkingState;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;

/**
 * Remembers where a running signer has used another database than its follower. Its unit may not
 * show that, and it would return to that database.
 */
record MisplacedSigners(WorkingState current) {
  /** Notes what the nodes report about a signer. */
  void update(SignerConfig signer) {
    for (NodeState node : current.state().status().nodes()) {
      DatabaseUse.of(signer.resource(), node)
          .map(DatabaseUse::kind)
          .filter(kind -> kind == DatabaseUse.Kind.CONFIRMED || kind == DatabaseUse.Kind.ELSEWHERE)
          .ifPresent(kind -> note(signer, node, kind == DatabaseUse.Kind.ELSEWHERE));
    }
  }

  /** Forgets what was found for another data directory. */
  void forget(SignerConfig signer) {
    current.state().status().nodes().forEach(node -> note(signer, node, false));
  }

  private void note(SignerConfig signer, NodeState node, boolean isMisplaced) {
    String name = signer.resource();
    NameList before = node.get(NodeFlag.MISPLACED_SIGNERS, NameList.NONE);
    if (before.contains(name) != isMisplaced) {
      NameList after = before.with(name, isMisplaced);
      current.edit(status -> status.node(node.name()).set(NodeFlag.MISPLACED_SIGNERS, after));
    }
  }
}
