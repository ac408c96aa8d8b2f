package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A service leaves its preferred node only if that node loses more than this score.
 *
 * @param service the service's name
 * @param stickiness its stickiness
 * @param lead by how much its location scores for that node exceed those for the next best one
 */
@InternalFact(from = Stage.VERIFY)
public record HoldingScore(String service, int stickiness, int lead) {
  /** Returns the difference of the two highest scores; 0 if there are fewer. */
  public static int leadOf(Collection<Integer> scores) {
    List<Integer> sorted = scores.stream().sorted(Comparator.reverseOrder()).toList();
    return sorted.size() < 2 ? 0 : sorted.get(0) - sorted.get(1);
  }

  /** The sum of the stickiness and the lead. */
  public int total() {
    return stickiness + lead;
  }

  /** Describes both parts for a finding. */
  public String text() {
    return "a stickiness of "
        + stickiness
        + (lead == 0 ? "" : " and a lead of " + lead + " in location scores");
  }
}
