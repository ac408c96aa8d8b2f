package dev.drover.scheduler;

import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.Resource;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rule because of which a decision failed: it concluded a fact without a value, or about
 * a resource or node that does not exist.
 */
final class InvalidConclusionFinder {
  private final RuleSession session;
  private final Set<String> resources = new TreeSet<>();
  private final Set<String> nodes = new TreeSet<>();

  private InvalidConclusionFinder(RuleSession session) {
    this.session = session;
    for (Resource resource : session.facts(Resource.class)) {
      resources.add(resource.id());
      resources.add(resource.baseName());
      resources.add(resource.failCountName());
    }
    session.facts(ConfiguredPrimitive.class).forEach(fact -> resources.add(fact.name()));
    session.facts(Node.class).forEach(node -> nodes.add(node.id()));
  }

  /** Returns the names by which a conclusion may refer to a resource. */
  static Set<String> resourceNames(RuleSession session) {
    return new InvalidConclusionFinder(session).resources;
  }

  /** Returns the problem of the rule; null if no conclusion is invalid. */
  static @Nullable RuleProblem find(RuleSession session) {
    if (session.isClosed()) {
      return null;
    }
    InvalidConclusionFinder finder = new InvalidConclusionFinder(session);
    for (Conclusion conclusion : session.conclusions()) {
      RuleProblem problem = finder.check(conclusion);
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  private @Nullable RuleProblem check(Conclusion conclusion) {
    RecordComponent[] components = conclusion.fact().getClass().getRecordComponents();
    if (components == null) {
      return null;
    }
    for (RecordComponent component : components) {
      Object value = read(component, conclusion.fact());
      boolean isOptional = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
      if (value == null && !isOptional) {
        return session.createProblem(
            conclusion, conclusion.fact().toString(), "a value instead of `null`", null);
      }
      if (component.getName().equals("resource") && isUnknown(value, resources)) {
        return describeUnknown(conclusion, value, "the id of a resource", resources);
      }
      if (component.getName().equals("node") && isUnknown(value, nodes)) {
        return describeUnknown(conclusion, value, "the id of a node", nodes);
      }
    }
    return null;
  }

  private static boolean isUnknown(@Nullable Object value, Set<String> names) {
    return value instanceof String name && !name.isEmpty() && !names.contains(name);
  }

  private RuleProblem describeUnknown(
      Conclusion conclusion, @Nullable Object value, String expected, Set<String> names) {
    return session.createUnknownNameProblem(
        conclusion, String.valueOf(value), expected + " in " + conclusion.fact(), names);
  }

  private static @Nullable Object read(RecordComponent component, Object fact) {
    try {
      return component.getAccessor().invoke(fact);
    } catch (ReflectiveOperationException notReadable) {
      return "";
    }
  }
}
