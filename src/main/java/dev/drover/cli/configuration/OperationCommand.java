package dev.drover.cli.configuration;

import dev.drover.change.edit.ResourceChanges;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ResourceName;
import dev.drover.format.InputException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover resource op}, which changes operations. */
@Command(name = "op", description = "Manage operations of resources, and their defaults.")
public final class OperationCommand extends CommandWithSubcommands {

  @Command(
      name = "defaults",
      description = "Set or list the default options of operations. `NAME=` removes an option.",
      footer = {
        "  drover resource op defaults timeout=30s",
        "  drover resource op defaults set create score=1 meta timeout=2min rule op start and resource ocf:heartbeat:pgsql"
      })
  int changeDefaults(
      @Mixin ChangeOptions change,
      @Mixin FullListOptions full,
      @Parameters(
              paramLabel = "NAME=VALUE",
              description =
                  "The options (default: list them). Or `set` with the same arguments as in `drover resource defaults`.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return DefaultsChange.OPERATION.run(change, words);
  }

  @Command(
      name = "add",
      description = "Add an operation to a resource.",
      footer = "  drover resource op add db monitor interval=12s role=Promoted")
  int add(
      @Mixin ChangeOptions change,
      @Mixin ResourceName resource,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "WORD",
              description = "The name of the operation, and its settings as NAME=VALUE.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(
        document -> new ResourceChanges(document).addOperation(resource.get(), words));
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description =
          "Remove the operations of a resource that have a name and all given settings, or remove one by its id.",
      footer = "  drover resource op remove db monitor interval=11s")
  int remove(
      @Mixin ChangeOptions change,
      @Mixin ResourceName resource,
      @Parameters(
              index = "1..*",
              paramLabel = "WORD",
              description =
                  "The name of the operation, and settings such as `interval=TIME` or `role=ROLE`. Without it, RESOURCE is the id of an operation.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      if (words == null) {
        new ResourceChanges(document).removeOperation(resource.get());
      } else {
        new ResourceChanges(document).removeOperation(resource.get(), words);
      }
    });
  }
}
