package dev.drover.simulator.signer;

/**
 * A node on which a signer begins to sign, contrary to the forecast, if it is the first to report
 * the awaited block.
 */
public record HandoverRival(String signer, String node, String forecastNode) {
  public String describe() {
    return "%s goes to %s instead of %s if %2$s reports the new block first"
        .formatted(signer, node, forecastNode);
  }
}
