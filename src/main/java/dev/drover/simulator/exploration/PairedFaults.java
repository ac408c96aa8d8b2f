package dev.drover.simulator.exploration;

import dev.drover.model.config.Configuration;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Continues the sequences of both sides with the same faults, whichever side has listed them. */
final class PairedFaults {
  /** Identifies a fault on both sides, although their clocks and titles may differ. */
  record Key(
      Fault.Kind kind, List<ScenarioEvent> events, boolean isIdle, Fault.@Nullable Point point) {
    static Key of(Fault fault) {
      Fault.Timing timing = fault.timing();
      return new Key(
          fault.kind(), fault.events(), timing == null, timing == null ? null : timing.point());
    }
  }

  private final FaultAdapter before;
  private final FaultAdapter after;

  PairedFaults(Configuration before, Configuration after) {
    this.before = new FaultAdapter(before);
    this.after = new FaultAdapter(after);
  }

  /** Returns one longer pair for each fault that is possible on either side. */
  List<SequencePair> continueWithEach(
      SequencePair pair, List<Fault> formerFaults, List<Fault> presentFaults) {
    Map<Key, Fault> former = byKey(formerFaults);
    Map<Key, Fault> present = byKey(presentFaults);
    Set<Key> keys = new LinkedHashSet<>(present.keySet());
    keys.addAll(former.keySet());
    List<SequencePair> longer = new ArrayList<>();
    keys.forEach(key -> longer.add(continueWith(pair, former.get(key), present.get(key))));
    return longer;
  }

  private static Map<Key, Fault> byKey(List<Fault> faults) {
    Map<Key, Fault> byKey = new LinkedHashMap<>();
    faults.forEach(fault -> byKey.putIfAbsent(Key.of(fault), fault));
    return byKey;
  }

  /** Adds a fault that at least one side has listed. */
  SequencePair continueWith(SequencePair pair, @Nullable Fault former, @Nullable Fault present) {
    return new SequencePair(
        pair.before().plus(former != null ? former : borrow(present, after, before)),
        pair.after().plus(present != null ? present : borrow(former, before, after)));
  }

  private static Fault borrow(@Nullable Fault listed, FaultAdapter origin, FaultAdapter target) {
    Fault fault = Objects.requireNonNull(listed);
    // A node that has not left cannot return. To boot it would be a different fault.
    return fault.kind() == Fault.Kind.RETURN ? fault.withoutEffect() : target.adapt(fault, origin);
  }
}
