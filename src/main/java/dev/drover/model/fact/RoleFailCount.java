package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * States how often the promotion or the demotion of a primitive has failed on a node.
 *
 * @param resource the name that the primitive's fail counts go by
 * @param node the node's id
 * @param operation {@code promote} or {@code demote}
 * @param count the number of failures
 */
@InternalFact(from = Stage.SCORE)
public record RoleFailCount(
    String resource, String node, @NamesTask(TaskRange.ROLE_CHANGE) String operation, long count) {
  private static final Pattern ATTRIBUTE = Pattern.compile("fail-count-(.*)#((?:pro|de)mote)_0");

  /** Whether a node attribute of this name has such a count. */
  public static boolean isAttributeName(String name) {
    return ATTRIBUTE.matcher(name).matches();
  }

  /** Returns the count in such an attribute. */
  public static RoleFailCount of(NodeAttribute attribute) {
    Matcher name = ATTRIBUTE.matcher(attribute.name());
    if (!name.matches()) {
      throw new IllegalArgumentException("`" + attribute.name() + "` is no fail count of a role");
    }
    return new RoleFailCount(name.group(1), attribute.node(), name.group(2), attribute.number());
  }
}
