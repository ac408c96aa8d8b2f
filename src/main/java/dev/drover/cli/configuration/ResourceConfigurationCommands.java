package dev.drover.cli.configuration;

import dev.drover.change.edit.AgentAdvice;
import dev.drover.change.edit.CloneChanges;
import dev.drover.change.edit.NewResource;
import dev.drover.change.edit.ResourceChanges;
import dev.drover.change.edit.ResourceModeChanges;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ResourceName;
import dev.drover.cli.common.ResourceNames;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code drover resource} that change or list configured resources. */
@Command
public abstract class ResourceConfigurationCommands extends CommandWithSubcommands {

  /** Lists resources. */
  @Command(
      name = "list",
      aliases = {"status", "show"},
      description =
          "List the resources, with their state if the cluster is running. `drover resource` does the same.",
      footer = "  drover resource list")
  public int list(
      @Mixin ListOptions options,
      @Parameters(
              paramLabel = "RESOURCE",
              description = "Resources or tags (default: all resources).")
          @Nullable List<String> names)
      throws IOException, InputException {
    return options.printResources(Objects.requireNonNullElse(names, List.of()));
  }

  /** Lists the settings of resources. */
  @Command(
      name = "config",
      description = "Print the parameters, options and operations of resources.",
      footer = "  drover resource config ip")
  public int printSettings(
      @Mixin ListOptions options,
      @Parameters(
              paramLabel = "RESOURCE",
              description = "Resources or tags (default: all resources).")
          @Nullable List<String> names)
      throws IOException, InputException {
    return options.printSelected(
        document -> ListOptions.select(document, Objects.requireNonNullElse(names, List.of())),
        ConfigurationListing::details);
  }

  /** Adds a primitive. */
  @Command(
      name = "create",
      description = {
        "Add a resource, alone or in a group, clone or bundle.",
        "It gets the timeouts and monitors that the agent recommends. An operation after `op` replaces the recommended one of that name."
      },
      footer = {
        "  drover resource create ip2 ocf:heartbeat:IPaddr2 ip=192.0.2.2 op monitor interval=10s --group site",
        "  drover resource create clock ocf:heartbeat:Dummy clone interleave=true"
      })
  public int create(
      @Mixin ChangeOptions change,
      @Mixin GroupOptions group,
      @Option(names = "--disabled", description = "Do not start it until it is enabled.")
          boolean isDisabled,
      @Option(
              names = "--no-default-ops",
              description = "Add only the monitors among the agent's recommended operations.")
          boolean hasNoDefaultOperations,
      @Mixin ResourceName name,
      @Parameters(
              index = "1",
              paramLabel = "AGENT",
              description =
                  "The agent, such as ocf:heartbeat:IPaddr2 or systemd:nginx. The type alone is enough if only one installed agent has it.")
          String agent,
      @Parameters(
              index = "2..*",
              paramLabel = "WORD",
              description =
                  "Parameters as NAME=VALUE, then `op` NAME with settings, `meta` with options, and `clone`, `promotable` (both with an optional name and options), `group` NAME or `bundle` NAME.")
          @Nullable List<String> words)
      throws IOException, InputException {
    String fullName = change.agents().findFullName(agent);
    AgentAdvice advice = change.agents().read(AgentId.parse(fullName));
    return change.apply(document -> {
      if (!fullName.equals(agent)) {
        document.addNote("`%s` is the agent `%s`".formatted(agent, fullName));
      }
      new NewResource(
              name.get(),
              fullName,
              NewResource.divide(words),
              hasNoDefaultOperations ? advice.onlyMonitors() : advice,
              isDisabled,
              group.place())
          .apply(document);
    });
  }

  /** Changes a primitive. */
  @Command(
      name = "update",
      description =
          "Change parameters, operations and options, or the options of a clone. `NAME=` removes a value; all others stay.",
      footer = "  drover resource update ip ip=192.0.2.3 op monitor interval=20s")
  public int update(
      @Mixin ChangeOptions change,
      @Mixin ResourceName name,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "Parameters as NAME=VALUE, then `op` NAME with settings, and `meta` with options.")
          List<String> words)
      throws IOException, InputException {
    WordSections sections = new WordSections(words, "op", "meta");
    return change.apply(document -> new ResourceChanges(document).update(name.get(), sections));
  }

  /** Deletes resources. */
  @Command(
      name = "delete",
      aliases = "remove",
      description =
          "Delete resources with their members, and the constraints, tags and fencing levels that name them.",
      footer = "  drover resource delete ip")
  public int delete(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).delete(names.get()));
  }

  /** Enables resources. */
  @Command(
      name = "enable",
      description = "Allow disabled resources, or those of a tag, to run again.",
      footer = "  drover resource enable backup --wait=1min")
  public int enable(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.enable(document -> new ResourceModeChanges(document).enable(names.get()));
  }

  /** Disables resources. */
  @Command(
      name = "disable",
      description = "Stop resources, or those of a tag, until they are enabled.",
      footer = "  drover resource disable site --safe")
  public int disable(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(document -> new ResourceModeChanges(document).disable(names.get()));
  }

  /** Manages resources. */
  @Command(
      name = "manage",
      description = "Let the cluster start and stop resources again, or those of a tag.",
      footer = "  drover resource manage backup")
  public int manage(
      @Mixin ChangeOptions change,
      @Option(names = "--monitor", description = "Also enable their monitors.")
          boolean withMonitors,
      @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(
        document -> new ResourceModeChanges(document).manage(names.get(), withMonitors));
  }

  /** Unmanages resources. */
  @Command(
      name = "unmanage",
      description = "Make the cluster neither start nor stop resources, or those of a tag.",
      footer = "  drover resource unmanage web")
  public int unmanage(
      @Mixin ChangeOptions change,
      @Option(names = "--monitor", description = "Also disable their monitors.")
          boolean withMonitors,
      @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(
        document -> new ResourceModeChanges(document).unmanage(names.get(), withMonitors));
  }

  /** Changes or lists what resources need. */
  @Command(
      name = "utilization",
      description =
          "Change what a primitive needs of a node's capacity, or list it. `NAME=` removes a value.",
      footer = "  drover resource utilization web cpu=2")
  public int changeUtilization(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "RESOURCE",
              description = "The name of the primitive (default: list all).")
          @Nullable String name,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The amounts (default: list them).")
          @Nullable List<String> words)
      throws IOException, InputException {
    if (name != null && words != null) {
      return change.apply(document -> new ResourceChanges(document).changeUtilization(name, words));
    }
    return change.print(
        List.of("resources"),
        document -> {
          StringBuilder text = new StringBuilder();
          List<String> selected = name == null ? document.resourceNames() : List.of(name);
          for (String each : selected) {
            YamlNode amounts = YamlNodes.get(document.resource(each), "utilization");
            text.append(
                amounts == null && name == null
                    ? ""
                    : ConfigurationListing.settings(each, amounts));
          }
          return text.toString();
        });
  }

  /** Restarts a resource. */
  @Command(
      name = "restart",
      description = {
        "Stop a resource of a running cluster, wait until it is stopped, and start it again. If you interrupt the command, `drover resource enable` starts the resource.",
        "A promotable clone with one promoted instance restarts one instance at a time, unless it is a signer with a handover. The promoted one is last, and stays on its node. Such a restart ends at its first failure, and continues if you interrupt the command. It is refused if an examination fails, unless you add `--force`."
      },
      footer = "  drover resource restart web --wait=1min")
  public int restart(
      @Mixin ChangeOptions change,
      @Mixin ResourceName name,
      @Parameters(index = "1", arity = "0..1", hidden = true) @Nullable String node)
      throws IOException, InputException {
    if (node != null) {
      throw new UsageException(
          "a resource restarts on all its nodes%nhint: use `drover resource ban %1$s %2$s --wait`, and then `drover resource clear %1$s %2$s`"
              .formatted(name.get(), node));
    }
    return change.restart(name.get());
  }

  /** Changes meta options. */
  @Command(
      name = "meta",
      description = "Change the options of a resource. `NAME=` removes an option.",
      footer = "  drover resource meta site priority=10 resource-stickiness=100")
  public int changeOptions(
      @Mixin ChangeOptions change,
      @Mixin ResourceName name,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The options.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).changeOptions(name.get(), words));
  }

  /** Lists or changes the defaults of options. */
  @Command(
      name = "defaults",
      description =
          "Set or list the default options of resources. `NAME=` removes an option. A set with a rule applies only while its condition is true. If several sets apply, the one with the highest score wins, and among those the newest.",
      footer = {
        "  drover resource defaults resource-stickiness=100",
        "  drover resource defaults set create id=night score=1 meta resource-stickiness=0 rule date-spec hours=0-5",
        "  drover resource defaults set delete resource-defaults"
      })
  public int changeDefaults(
      @Mixin ChangeOptions change,
      @Mixin FullListOptions full,
      @Parameters(
              paramLabel = "NAME=VALUE",
              description =
                  "The options (default: list them). Or `set create` [id=NAME] [score=SCORE] `meta` NAME=VALUE… [`rule` EXPRESSION], `set update` NAME NAME=VALUE…, or `set delete` NAME.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return DefaultsChange.RESOURCE.run(change, words);
  }

  /** Clones a resource. */
  @Command(
      name = "clone",
      description =
          "Run a resource or group on several nodes at the same time. Its constraints then name the clone.",
      footer = "  drover resource clone cache interleave=true")
  public int createClone(@Mixin NewClone clone) throws IOException, InputException {
    return clone.create(CloneChanges.Style.CLONE);
  }

  /** Makes a promotable clone. */
  @Command(
      name = "promotable",
      description = "Run a resource on several nodes, and promote some of its instances.",
      footer = "  drover resource promotable db promoted-max=1")
  public int createPromotableClone(@Mixin NewClone clone) throws IOException, InputException {
    return clone.create(CloneChanges.Style.PROMOTABLE);
  }

  /** Makes a promotable clone with the words of {@code pcs} 0.9. */
  @Command(
      name = "master",
      description = "The same as `promotable`, with the arguments of pcs 0.9.",
      footer = "  drover resource master both db notify=true")
  public int createMaster(
      @Mixin ChangeOptions change,
      @Parameters(
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "The name of the clone (default: RESOURCE-master), that of the resource, and options.")
          List<String> words)
      throws IOException, InputException {
    List<String> rest = new ArrayList<>(words);
    boolean hasName =
        words.size() > 1 && !words.get(1).contains("=") && !words.get(1).equals("meta");
    String resource = rest.remove(hasName ? 1 : 0);
    return change.apply(
        document -> new CloneChanges(document).create(resource, rest, CloneChanges.Style.MASTER));
  }

  /** Removes a clone. */
  @Command(
      name = "unclone",
      description =
          "Turn a clone back into a single resource. Constraints on the clone stay in effect.",
      footer = "  drover resource unclone storage-clone")
  public int removeClone(
      @Mixin ChangeOptions change,
      @Parameters(
              paramLabel = "RESOURCE",
              description = "The name of the clone, or of a resource in it.")
          String name)
      throws IOException, InputException {
    return change.apply(document -> new CloneChanges(document).remove(name));
  }

  /** Takes resources out of a group. */
  @Command(
      name = "ungroup",
      description = "Remove resources from a group, without deleting them.",
      footer = "  drover resource ungroup site")
  public int ungroup(@Mixin ChangeOptions change, @Mixin GroupMembers members)
      throws IOException, InputException {
    return members.remove(change);
  }

  /** The arguments of the commands that clone a resource. */
  public static final class NewClone {
    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private ResourceName name = new ResourceName();

    @Parameters(
        index = "1..*",
        paramLabel = "WORD",
        description = "The name of the clone (default: RESOURCE-clone), and its options.")
    private List<String> words = List.of();

    private int create(CloneChanges.Style style) throws IOException, InputException {
      return change.apply(document -> new CloneChanges(document).create(name.get(), words, style));
    }
  }
}
