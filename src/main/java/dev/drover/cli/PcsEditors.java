package dev.drover.cli;

import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Marks the commands that edit the configuration as those of {@code pcs} do. The help and the
 * reference list them last, under a heading of their own.
 */
final class PcsEditors {
  static final String TITLE = "Editors in the style of pcs";

  static final String NOTE =
      "`drover config apply` replaces the whole configuration, so it undoes their changes unless your cluster file has them too.";

  /** The subcommands of these are editors as well. */
  static final Set<String> NAMES =
      Set.of(
          "drover alert",
          "drover cluster cib",
          "drover cluster cib-push",
          "drover constraint",
          "drover node attribute",
          "drover node utilization",
          "drover property",
          "drover resource clone",
          "drover resource create",
          "drover resource defaults",
          "drover resource delete",
          "drover resource group",
          "drover resource master",
          "drover resource meta",
          "drover resource op",
          "drover resource promotable",
          "drover resource unclone",
          "drover resource ungroup",
          "drover resource update",
          "drover resource utilization",
          "drover stonith create",
          "drover stonith delete",
          "drover stonith level",
          "drover stonith update",
          "drover tag");

  private PcsEditors() {}

  static boolean contains(CommandSpec command) {
    return NAMES.contains(command.qualifiedName());
  }
}
