package dev.drover.cli.configuration;

import dev.drover.change.edit.AgentAdvice;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.NewResource;
import dev.drover.change.edit.ResourceChanges;
import dev.drover.change.edit.ResourceModeChanges;
import dev.drover.change.edit.ResourceTree;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code drover stonith} that change or list fencing devices. */
@Command
public abstract class StonithConfigurationCommands extends CommandWithSubcommands {
  private static final String PREFIX = "stonith:";

  /** Lists fencing devices. */
  @Command(
      name = "config",
      aliases = {"status", "show"},
      description =
          "List the fencing devices, or print the settings of some. `drover stonith` does the same.",
      footer = "  drover stonith config")
  public int listDevices(
      @Mixin ListOptions options,
      @Parameters(paramLabel = "DEVICE", description = "The names of the devices.")
          @Nullable List<String> names)
      throws IOException, InputException {
    if (names != null) {
      return options.printSelected(
          document -> ListOptions.select(document, requireDevices(document, names)),
          ConfigurationListing::details);
    }
    return options.print(
        List.of("resources"),
        document -> {
          List<YamlNode> devices =
              document.resourceNames().stream()
                  .map(name -> ResourceTree.find(document.section("resources"), name))
                  .filter(StonithConfigurationCommands::isFencingDevice)
                  .<YamlNode>map(device -> device)
                  .toList();
          return ConfigurationListing.resources("Fencing Devices", YamlNodes.list(devices));
        });
  }

  private static boolean isFencingDevice(YamlNode.@Nullable Mapping resource) {
    String agent = resource == null ? null : YamlNodes.getText(resource, "agent");
    return agent != null && agent.startsWith(PREFIX);
  }

  /** Adds a fencing device. */
  @Command(
      name = "create",
      description = "Add a fencing device.",
      footer = {
        "  drover stonith create fence-node2 fence_ipmilan ip=192.0.2.102 pcmk_host_list=node2"
      })
  public int create(
      @Mixin ChangeOptions change,
      @Mixin GroupOptions group,
      @Option(names = "--disabled", description = "Do not use it until it is enabled.")
          boolean isDisabled,
      @Parameters(index = "0", paramLabel = "DEVICE", description = "The name of the device.")
          String name,
      @Parameters(
              index = "1",
              paramLabel = "AGENT",
              description = "The fence agent, such as fence_ipmilan.")
          String agent,
      @Parameters(
              index = "2..*",
              paramLabel = "WORD",
              description =
                  "Parameters as NAME=VALUE, then `op` NAME with settings, and `meta` with options.")
          @Nullable List<String> words)
      throws IOException, InputException {
    String fullName = agent.startsWith(PREFIX) ? agent : PREFIX + agent;
    AgentAdvice advice = change.agents().read(AgentId.parse(fullName));
    return change.apply(document ->
        new NewResource(
                name,
                fullName,
                new WordSections(words, "op", "meta"),
                advice,
                isDisabled,
                group.place())
            .apply(document));
  }

  /** Changes a fencing device. */
  @Command(
      name = "update",
      description = "Change a fencing device. `NAME=` removes a value.",
      footer = "  drover stonith update fence-node1 ip=192.0.2.111")
  public int update(
      @Mixin ChangeOptions change,
      @Parameters(index = "0", paramLabel = "DEVICE", description = "The name of the device.")
          String name,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "Parameters as NAME=VALUE, then `op` NAME with settings, and `meta` with options.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      requireDevices(document, List.of(name));
      new ResourceChanges(document).update(name, new WordSections(words, "op", "meta"));
    });
  }

  /** Deletes fencing devices. */
  @Command(
      name = "delete",
      aliases = "remove",
      description = "Delete fencing devices, and remove them from fencing levels.",
      footer = "  drover stonith delete fence-node1")
  public int delete(@Mixin ChangeOptions change, @Mixin DeviceNames names)
      throws IOException, InputException {
    return change.apply(
        document -> new ResourceChanges(document).delete(requireDevices(document, names.get())));
  }

  /** Enables fencing devices. */
  @Command(
      name = "enable",
      description = "Allow the cluster to use disabled fencing devices again.",
      footer = "  drover stonith enable fence-node1")
  public int enable(@Mixin ChangeOptions change, @Mixin DeviceNames names)
      throws IOException, InputException {
    return change.enable(document ->
        new ResourceModeChanges(document).enable(requireDevices(document, names.get())));
  }

  /** Disables fencing devices. */
  @Command(
      name = "disable",
      description = "Keep the cluster from using fencing devices until they are enabled.",
      footer = "  drover stonith disable fence-node1")
  public int disable(@Mixin ChangeOptions change, @Mixin DeviceNames names)
      throws IOException, InputException {
    return change.apply(document ->
        new ResourceModeChanges(document).disable(requireDevices(document, names.get())));
  }

  /** Returns names after checking that they are those of fencing devices. */
  private static List<String> requireDevices(ClusterDocument document, List<String> names)
      throws InputException {
    for (String name : names) {
      if (!isFencingDevice(document.resource(name))) {
        throw document.problem(
            name, "the name of a fencing device", "use `drover resource` for other resources");
      }
    }
    return names;
  }
}
