package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * Names the machines that vote.
 *
 * @param members the members that can run resources
 * @param witnesses the witnesses
 * @param assumed true if the witnesses are unknown, because a cluster file is checked that does not
 *     state them
 */
@InputFact(from = Stage.VERIFY)
public record Voters(List<String> members, List<String> witnesses, boolean assumed) {

  /** Whether there are two members and no witness, so that no majority is left after a split. */
  public boolean isPair() {
    return members.size() == 2 && witnesses.isEmpty();
  }
}
