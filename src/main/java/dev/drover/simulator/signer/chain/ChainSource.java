package dev.drover.simulator.signer.chain;

import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.signer.SignerConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks that publish the block time of one chain.
 *
 * @param attribute the node attribute that they publish
 * @param followers the primitives that have such a check
 */
public record ChainSource(String attribute, Set<String> followers, List<CheckConfig> checks) {

  /** Validators miss their turns, so a few intervals without a block are no halt. */
  private static final int MISSED_BLOCKS = 5;

  private static final Duration MIN_PAUSE = Duration.ofSeconds(30);

  /** Returns the chains of a configuration, in the order of their attributes' names. */
  public static List<ChainSource> allOf(Configuration configuration) {
    Map<String, ChainSource> sources = new TreeMap<>();
    for (ResourceConfig resource : configuration.allResources().toList()) {
      for (CheckConfig check : CheckConfig.in(SettingSet.combine(resource.meta()))) {
        String attribute = check.attribute();
        if (check.readsBlockTime() && attribute != null && CheckMistake.findAll(check).isEmpty()) {
          sources.merge(
              attribute,
              new ChainSource(attribute, Set.of(resource.id()), List.of(check)),
              ChainSource::plus);
        }
      }
    }
    return List.copyOf(sources.values());
  }

  /**
   * Returns the chain on which a primitive signs, even without a handover; empty if no check reads
   * it.
   */
  public static Optional<ChainSource> ofSigner(String primitive, Configuration configuration) {
    Optional<String> attribute =
        SignerConfig.in(configuration).stream()
            .filter(signer -> signer.resource().equals(primitive))
            .map(SignerConfig::attribute)
            .findFirst();
    return allOf(configuration).stream()
        .filter(source -> attribute.map(source.attribute::equals).orElse(true))
        .max(Comparator.comparing(source -> source.followers.contains(primitive)));
  }

  private ChainSource plus(ChainSource other) {
    return new ChainSource(
        attribute,
        Stream.concat(followers.stream(), other.followers.stream()).collect(Collectors.toSet()),
        Stream.concat(checks.stream(), other.checks.stream()).toList());
  }

  /** Returns the time between two blocks: the length of a slot, or else an assumed one. */
  public Duration blockInterval() {
    return longest(check ->
        check.blockTimeFormat().equals(Optional.of(BlockTimeFormat.ETHEREUM))
            ? check.slotLength()
            : Chain.DEFAULT_INTERVAL);
  }

  /** Returns the time within which a node reports a block that it has received. */
  public Duration reportDelay() {
    return longest(check -> check.interval().plus(check.publishInterval()));
  }

  /** Returns how long a node's report may stay the same although the node follows the chain. */
  public Duration longestPause() {
    Duration configured = longest(CheckConfig::advancesWithin);
    Duration assumed =
        Collections.max(List.of(MIN_PAUSE, blockInterval().multipliedBy(MISSED_BLOCKS)));
    return reportDelay().plus(configured.isZero() ? assumed : configured);
  }

  private Duration longest(Function<CheckConfig, Duration> time) {
    return checks.stream().map(time).max(Comparator.naturalOrder()).orElseThrow();
  }
}
