package dev.drover.daemon.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Removes steps and features from a story for as long as it breaks the same guarantee. */
public final class Shrinker {
  /** Other delays may show the same violation after a change has shifted them. */
  private static final int SEEDS_PER_CANDIDATE = 2;

  /** The features that steps or checks depend on. */
  private static final Set<Setup.Feature> KEPT_FEATURES =
      Set.of(Setup.Feature.WITNESS, Setup.Feature.SPARE_MACHINES, Setup.Feature.ANY_FAULTS);

  /** The features without which a healthy service may rightly be disturbed. */
  private static final Set<Setup.Feature> PROTECTING_FEATURES =
      Set.of(Setup.Feature.PRIORITY_DELAY, Setup.Feature.VALIDATOR);

  private final Predicate<Story> isViolated;
  private Story story;

  private Shrinker(Story story, Predicate<Story> isViolated) {
    this.story = story;
    this.isViolated = isViolated;
  }

  static Story shrink(Story story, Violation.Guarantee guarantee) {
    return shrink(
        story,
        candidate ->
            candidate.run(line -> {}).filter(found -> found.guarantee == guarantee).isPresent());
  }

  public static Story shrink(Story story, Predicate<Story> isViolated) {
    Shrinker shrinker = new Shrinker(story, isViolated);
    shrinker.removeSteps();
    shrinker.removeFeatures();
    shrinker.removeSteps();
    return shrinker.story;
  }

  private void removeSteps() {
    for (int size = Math.max(1, story.steps().size() / 2); size >= 1; size /= 2) {
      for (int end = story.steps().size(); end > 0; end -= size) {
        List<Step> fewer = new ArrayList<>(story.steps());
        fewer.subList(Math.max(0, end - size), end).clear();
        adopt(story.setup(), fewer);
      }
    }
  }

  private void removeFeatures() {
    boolean isProtecting =
        story.steps().stream().anyMatch(step -> step.kind() == Step.Kind.PROTECT);
    for (Setup.Feature feature : story.setup().features()) {
      Setup setup = story.setup();
      Set<Setup.Feature> fewer = new HashSet<>(setup.features());
      fewer.remove(feature);
      if (!KEPT_FEATURES.contains(feature)
          && !(isProtecting && PROTECTING_FEATURES.contains(feature))) {
        adopt(
            new Setup(setup.seed(), setup.members(), setup.workers(), fewer, setup.file()),
            story.steps());
      }
    }
  }

  private void adopt(Setup setup, List<Step> steps) {
    for (long seed = setup.seed(); seed < setup.seed() + SEEDS_PER_CANDIDATE; seed++) {
      Story candidate =
          new Story(
              new Setup(seed, setup.members(), setup.workers(), setup.features(), setup.file()),
              steps);
      if (isViolated.test(candidate)) {
        story = candidate;
        return;
      }
    }
  }
}
