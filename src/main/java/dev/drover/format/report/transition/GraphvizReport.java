package dev.drover.format.report.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes a transition graph in Graphviz format. Executed actions are bold, required actions that
 * cannot run are dashed and red, and pseudo actions have orange text. Lines are sorted, so that
 * graphs can be compared.
 */
public final class GraphvizReport {
  private GraphvizReport() {}

  /** Writes the transition graph of a decision. */
  public static String of(Decision decision) {
    ActionNames actionNames = new ActionNames(decision);
    Map<Integer, String> names = new HashMap<>();
    Map<Integer, String> drawnActions = new HashMap<>();
    TreeSet<String> lines = new TreeSet<>();
    for (Action action : decision.transition().actions()) {
      String name = '"' + actionNames.graphName(action).replace("\"", "\\\"") + '"';
      names.put(action.id(), name);
      if (action.isExecuted() || isNeededButBlocked(action, actionNames.resource(action))) {
        drawnActions.put(action.id(), name);
        lines.add(name + style(action));
      }
    }
    for (ActionDependency dependency : decision.transition().dependencies()) {
      if (dependency.isInGraph()
          || (drawnActions.containsKey(dependency.before())
              && drawnActions.containsKey(dependency.after()))) {
        String style = dependency.isInGraph() ? "bold" : "dashed";
        lines.add(
            "%s -> %s [ style = %s]"
                .formatted(names.get(dependency.before()), names.get(dependency.after()), style));
      }
    }
    StringBuilder text = new StringBuilder(" digraph \"g\" {\n");
    lines.forEach(line -> text.append(line).append('\n'));
    return text.append("}\n").toString();
  }

  /** Returns whether an action is required. Actions of unmanaged resources never are. */
  private static boolean isNeededButBlocked(Action action, @Nullable ResourceAssessment resource) {
    return action.required() && (resource == null || resource.managed());
  }

  private static String style(Action action) {
    String style = action.isExecuted() ? "bold color=\"green\"" : "dashed color=\"red\"";
    String font = action.kind() == ExecutorKind.PSEUDO ? "orange" : "black";
    return " [ style=" + style + " fontcolor=\"" + font + "\"]";
  }
}
