package dev.drover.cli.configuration;

import dev.drover.change.edit.ResourceChanges;
import dev.drover.change.edit.ResourceTree;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover resource group}. */
@Command(name = "group", description = "Manage groups: resources that run together, in order.")
public final class GroupCommand extends CommandWithSubcommands {

  @Command(
      name = "list",
      description = "List the groups with their members.",
      footer = "  drover resource group list")
  int list(@Mixin ListOptions options) throws IOException, InputException {
    return options.print(
        List.of("resources"),
        document -> {
          List<YamlNode> groups =
              document.resourceNames().stream()
                  .<YamlNode>map(name -> ResourceTree.find(document.section("resources"), name))
                  .filter(resource -> ResourceTree.kind(resource).equals("group"))
                  .toList();
          return ConfigurationListing.resources("Groups", YamlNodes.list(groups));
        });
  }

  @Command(
      name = "add",
      description =
          "Add resources to a group in this order. The group is created if it does not exist.",
      footer = "  drover resource group add site web cache")
  int add(
      @Mixin ChangeOptions change,
      @Mixin GroupPlaceOptions place,
      @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
          String group,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "RESOURCE",
              description = "The names of the resources.")
          List<String> names)
      throws IOException, InputException {
    return change.apply(document -> {
      ResourceChanges changes = new ResourceChanges(document);
      changes.addToGroup(group, changes.primitives(names), place.neighbour(), place.isAfter());
    });
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description = "Remove resources from a group, without deleting them.",
      footer = "  drover resource group remove site nginx")
  int remove(@Mixin ChangeOptions change, @Mixin GroupMembers members)
      throws IOException, InputException {
    return members.remove(change);
  }
}
