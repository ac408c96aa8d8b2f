package dev.drover.cli.common;

import dev.drover.client.ClusterAccess;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Keeps a {@link ClusterAccess} at the top of a tree of commands, where each of them finds it. */
public final class ClusterAccessBinding {
  private static final String MIXIN = "cluster-access";

  private ClusterAccessBinding() {}

  /** Sets the access of a top command and all its subcommands. */
  public static void bind(CommandLine top, ClusterAccess access) {
    top.getCommandSpec().addMixin(MIXIN, CommandSpec.wrapWithoutInspection(access));
  }

  /** Returns the access of a command, which is the network unless another one is bound. */
  public static ClusterAccess find(CommandLine command) {
    CommandSpec mixin = command.getCommandSpec().root().mixins().get(MIXIN);
    return mixin == null ? ClusterAccess.NETWORK : (ClusterAccess) mixin.userObject();
  }
}
