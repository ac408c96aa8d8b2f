package dev.drover.cli.configuration;

import dev.drover.change.edit.ResourceChanges;
import dev.drover.format.InputException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The parameters of commands that take resources out of a group. */
public final class GroupMembers {
  @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
  private String group = "";

  @Parameters(
      index = "1..*",
      paramLabel = "RESOURCE",
      description = "The members (default: all, which removes the group).")
  private List<String> members = List.of();

  /**
   * Takes them out of the group.
   *
   * @return the exit code
   */
  int remove(ChangeOptions change) throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).removeFromGroup(group, members));
  }
}
