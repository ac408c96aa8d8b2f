package dev.drover.format.configuration;

import dev.drover.model.task.Task;
import java.util.List;

/** Lists the words that constraints allow, in cluster files and CIBs alike. */
public final class ConstraintWords {
  public static final List<String> ACTIONS =
      Task.texts(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);
  public static final List<String> ORDER_KINDS = List.of("Mandatory", "Optional", "Serialize");
  public static final List<String> DISCOVERY_MODES = List.of("always", "never", "exclusive");
  public static final List<String> LOSS_POLICIES = List.of("stop", "demote", "fence", "freeze");

  private ConstraintWords() {}
}
