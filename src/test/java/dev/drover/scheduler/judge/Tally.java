package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.Trial.Variant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects the seeds with each kind of finding. It is thread-safe. */
final class Tally {
  private final Map<Kind, SortedSet<Long>> seeds = new EnumMap<>(Kind.class);
  private int scenarios;
  private int states;

  Tally() {
    for (Kind kind : Kind.values()) {
      seeds.put(kind, new TreeSet<>());
    }
  }

  /** Runs the given variants of a seed's scenario, and records their findings. */
  void run(long seed, Function<Cluster, SimulatedCluster> simulator, Set<Variant> variants) {
    try {
      Trial trial = new Trial(seed, simulator);
      variants.forEach(variant -> add(seed, variant, trial.run(variant)));
    } catch (RuntimeException failed) {
      throw new IllegalStateException("seed " + seed + " cannot be simulated", failed);
    }
  }

  private synchronized void add(long seed, Variant variant, Transcript transcript) {
    if (variant == Variant.PLAIN) {
      scenarios++;
      states += transcript.entries().size();
    }
    for (Transcript.Entry entry : transcript.entries()) {
      entry.findings().forEach(finding -> seeds.get(finding.kind()).add(seed));
    }
  }

  synchronized List<Long> seedsWith(Kind kind) {
    return List.copyOf(seeds.get(kind));
  }

  synchronized boolean hasFindings() {
    return seeds.values().stream().anyMatch(found -> !found.isEmpty());
  }

  /** Returns a line for each of the given kinds, with its number of scenarios and their seeds. */
  synchronized String report(Set<Kind> kinds, int maxSeeds) {
    StringBuilder text =
        new StringBuilder("%d scenarios, %d states\n".formatted(scenarios, states));
    for (Kind kind : kinds) {
      SortedSet<Long> found = seeds.get(kind);
      String listed =
          found.stream().limit(maxSeeds).map(Object::toString).collect(Collectors.joining(" "));
      String line = "%-21s %5d  %s".formatted(Cluster.lowerCase(kind), found.size(), listed);
      text.append(line.stripTrailing()).append(found.size() > maxSeeds ? " ...\n" : "\n");
    }
    return text.toString();
  }
}
