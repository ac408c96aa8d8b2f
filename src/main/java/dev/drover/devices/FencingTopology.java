package dev.drover.devices;

import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.fact.FencingLevelTarget;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The configured fencing levels, and the node attributes that decide which levels apply.
 *
 * @param nodeAttributes the attributes of each node
 */
public record FencingTopology(
    List<FencingLevel> levels, Map<String, Map<String, String>> nodeAttributes) {
  /** A topology without levels: any device that can fence a node may be used. */
  public static final FencingTopology NONE = new FencingTopology(List.of(), Map.of());

  /**
   * Returns the devices of each level of a node, in the order in which they are tried. They count
   * unless rules have chosen other ones.
   *
   * <p>Levels that name the node take precedence over those with a matching pattern, and these over
   * those with a matching attribute.
   */
  public List<List<String>> levelsFor(String node) {
    return applicableLevels(node).stream().map(FencingLevel::devices).toList();
  }

  /** Returns the levels whose devices {@link #levelsFor} lists. */
  public List<FencingLevel> applicableLevels(String node) {
    return Arrays.stream(FencingLevelTarget.values())
        .map(target -> matchingLevels(node, target))
        .filter(matching -> !matching.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns the levels that match a node in one way, the lowest first. If several patterns or
   * attributes match, only the first one applies.
   */
  public List<FencingLevel> matchingLevels(String node, FencingLevelTarget target) {
    return levels.stream()
        .filter(level ->
            switch (target) {
              case NAME -> node.equalsIgnoreCase(level.target());
              case PATTERN -> matchesPattern(level.targetPattern(), node);
              case ATTRIBUTE -> hasAttribute(level, node);
            })
        .findFirst()
        .map(this::levelsWithSameTarget)
        .orElse(List.of());
  }

  /** Returns the levels with the target of one level, the lowest first. */
  public List<FencingLevel> levelsWithSameTarget(FencingLevel first) {
    return levels.stream()
        .filter(level -> hasSameTarget(first, level))
        .sorted(Comparator.comparingInt(FencingLevel::index))
        .toList();
  }

  private static boolean hasSameTarget(FencingLevel one, FencingLevel other) {
    return equalNames(one.target(), other.target())
        && Objects.equals(one.targetPattern(), other.targetPattern())
        && Objects.equals(one.targetAttribute(), other.targetAttribute())
        && Objects.equals(one.targetValue(), other.targetValue());
  }

  private static boolean equalNames(@Nullable String one, @Nullable String other) {
    return one == null ? other == null : one.equalsIgnoreCase(other);
  }

  private static boolean matchesPattern(@Nullable String pattern, String node) {
    if (pattern == null) {
      return false;
    }
    try {
      return Pattern.compile(pattern).matcher(node).find();
    } catch (PatternSyntaxException e) {
      // The configuration reader has reported the pattern. It matches no node.
      return false;
    }
  }

  private boolean hasAttribute(FencingLevel level, String node) {
    return level.targetAttribute() != null
        && level.targetValue() != null
        && level
            .targetValue()
            .equals(nodeAttributes.getOrDefault(node, Map.of()).get(level.targetAttribute()));
  }
}
