package dev.drover.rules;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.drools.core.common.InternalFactHandle;
import org.kie.api.event.rule.DefaultRuleRuntimeEventListener;
import org.kie.api.event.rule.ObjectDeletedEvent;
import org.kie.api.event.rule.ObjectInsertedEvent;

/**
 * Lists the facts of a session by class. The index of Drools compares each class that is requested
 * with all others, in every session again.
 */
final class FactIndex extends DefaultRuleRuntimeEventListener {
  private final Map<Class<?>, List<InternalFactHandle>> byClass = new LinkedHashMap<>();
  private final Set<Object> retracted = Collections.newSetFromMap(new IdentityHashMap<>());
  private long lastId;

  @Override
  public void objectInserted(ObjectInsertedEvent event) {
    lastId = ((InternalFactHandle) event.getFactHandle()).getId();
    byClass
        .computeIfAbsent(event.getObject().getClass(), first -> new ArrayList<>())
        .add((InternalFactHandle) event.getFactHandle());
  }

  @Override
  public void objectDeleted(ObjectDeletedEvent event) {
    retracted.add(event.getFactHandle());
  }

  boolean isRetracted(InternalFactHandle fact) {
    return !retracted.isEmpty() && retracted.contains(fact);
  }

  /** Returns the facts of a class and its subclasses, in a list that the caller may change. */
  <T> List<T> find(Class<T> type) {
    List<T> facts = new ArrayList<>();
    if (Modifier.isFinal(type.getModifiers())) {
      addTo(facts, type, byClass.getOrDefault(type, List.of()));
    } else {
      byClass.forEach((actual, handles) ->
          addTo(facts, type, type.isAssignableFrom(actual) ? handles : List.of()));
    }
    return facts;
  }

  /** Returns the number of the latest fact. Numbers grow with each insertion. */
  long lastId() {
    return lastId;
  }

  /** Returns the facts up to a number, in the order of their insertion. */
  List<Object> findUntil(long id) {
    return byClass.values().stream()
        .flatMap(List::stream)
        .filter(handle -> handle.getId() <= id && !isRetracted(handle))
        .sorted(Comparator.comparingLong(InternalFactHandle::getId))
        .map(InternalFactHandle::getObject)
        .toList();
  }

  private <T> void addTo(List<T> facts, Class<T> type, List<InternalFactHandle> handles) {
    for (InternalFactHandle handle : handles) {
      if (!isRetracted(handle)) {
        facts.add(type.cast(handle.getObject()));
      }
    }
  }

  void clear() {
    byClass.clear();
    retracted.clear();
  }
}
