package dev.drover.scheduler.conditions;

import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultSettings;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.model.status.InstanceName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Resolves the {@code migration-threshold} of each resource without a decision. */
public final class MigrationThresholds {
  private static final String OPTION = DefaultSettings.THRESHOLD;

  private final Map<String, Score> thresholds = new HashMap<>();
  private final List<SettingSet> defaults;
  private final EarlierFailures earlierFailures;
  private final Instant now;

  public MigrationThresholds(ClusterState state, Instant now) {
    Configuration configuration = state.configuration();
    this.earlierFailures = new EarlierFailures(state, DefaultSettings.of(configuration));
    this.defaults = configuration.resourceDefaults();
    this.now = now;
    configuration.resources().forEach(resource -> add(resource, null));
  }

  /** Returns the threshold of a resource or of one of its instances. */
  public Score of(String resource) {
    return thresholds.getOrDefault(InstanceName.primitiveOf(resource), Score.INFINITY);
  }

  /** Whether a number of failures bans a resource from a node. The threshold 0 never does. */
  public boolean isReached(String resource, Score failures) {
    Score threshold = of(resource);
    return threshold.value() > 0 && failures.value() >= threshold.value();
  }

  /** Adds the thresholds of a resource and its members, which inherit it. */
  private void add(ResourceConfig resource, @Nullable String inherited) {
    ConditionContext context = ConditionContext.atTime(now).withAgent(resource.agent());
    String own = SettingResolver.resolve(resource.meta(), context).get(OPTION);
    String threshold = own == null ? inherited : own;
    String unstated =
        earlierFailures.defaultOptionsOf(resource.id()).getOrDefault(OPTION, "INFINITY");
    String effective =
        Objects.requireNonNullElseGet(
            threshold,
            () -> SettingResolver.resolve(defaults, context).getOrDefault(OPTION, unstated));
    thresholds.put(resource.id(), Score.parse(effective, Score.INFINITY));
    resource.members().forEach(member -> add(member, threshold));
  }
}
