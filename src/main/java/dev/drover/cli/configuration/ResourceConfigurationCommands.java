package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ResourceName;
import dev.drover.cli.common.ResourceNames;
import dev.drover.cli.configuration.edit.AgentAdvice;
import dev.drover.cli.configuration.edit.InvalidWordsException;
import dev.drover.cli.configuration.edit.ResourceChanges;
import dev.drover.cli.configuration.edit.WordSections;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code drover resource} that change or list configured resources. */
@Command
public abstract class ResourceConfigurationCommands extends CommandWithSubcommands {
  private static final String[] SECTIONS = {"op", "meta", "clone", "promotable", "group", "bundle"};

  /** Lists resources. */
  @Command(
      name = "list",
      aliases = {"status", "config", "show"},
      description =
          "List the resources, with their state if the cluster is running. `drover resource` does the same.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource list")
  public int list(@Mixin ListOptions options) throws IOException, InputException {
    return options.printResources(
        document -> ConfigurationListing.resources("Resources", document.section("resources")));
  }

  /** Adds a primitive. */
  @Command(
      name = "create",
      description = {
        "Add a resource, alone or in a group, clone or bundle.",
        "It gets the timeouts and monitors that the agent recommends. An operation after `op` replaces the recommended one of that name."
      },
      footerHeading = "%nExamples:%n",
      footer = {
        "  drover resource create ip2 ocf:heartbeat:IPaddr2 ip=192.0.2.2 op monitor interval=10s --group site",
        "  drover resource create dlm ocf:pacemaker:controld clone interleave=true"
      })
  public int create(
      @Mixin ChangeOptions change,
      @Option(names = "--group", paramLabel = "GROUP", description = "Add it to this group.")
          @Nullable String group,
      @Mixin GroupPlaceOptions placeOptions,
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
              description = "The agent, such as ocf:heartbeat:IPaddr2 or systemd:nginx.")
          String agent,
      @Parameters(
              index = "2..*",
              paramLabel = "WORD",
              description =
                  "Parameters as NAME=VALUE, then `op` NAME with settings, `meta` with options, and `clone`, `promotable` (both with an optional name and options), `group` NAME or `bundle` NAME.")
          @Nullable List<String> words)
      throws IOException, InputException {
    WordSections sections = new WordSections(words, SECTIONS);
    AgentAdvice advice = change.readAdvice(AgentId.parse(agent));
    return change.apply(
        document -> {
          ResourceChanges changes = new ResourceChanges(document);
          YamlNode.Mapping primitive =
              changes.createPrimitive(
                  name.get(),
                  agent,
                  sections,
                  hasNoDefaultOperations ? advice.onlyMonitors() : advice,
                  isDisabled);
          GroupPlace place = GroupPlace.of(group, placeOptions, sections);
          if (place != null) {
            changes.addToGroup(
                place.group(), List.of(primitive), place.neighbour(), place.isAfter());
          } else if (sections.has("bundle")) {
            changes.putIntoBundle(sections.after("bundle"), primitive);
          } else if (sections.has("clone") || sections.has("promotable")) {
            boolean isPromotable = sections.has("promotable");
            document.append(
                "resources",
                changes.cloneOf(
                    primitive,
                    sections.after(isPromotable ? "promotable" : "clone"),
                    isPromotable));
          } else {
            document.append("resources", primitive);
          }
          document.addSubject(name.get());
        });
  }

  /** Changes a primitive. */
  @Command(
      name = "update",
      description = "Change parameters, operations and options. `NAME=` removes a value.",
      footerHeading = "%nExample:%n",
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
      footerHeading = "%nExample:%n",
      footer = "  drover resource delete ip")
  public int delete(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).delete(names.get()));
  }

  /** Enables resources. */
  @Command(
      name = "enable",
      description = "Allow disabled resources to run again.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource enable backup --wait=1min")
  public int enable(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).enable(names.get()));
  }

  /** Disables resources. */
  @Command(
      name = "disable",
      description = "Stop resources until they are enabled.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource disable site --safe")
  public int disable(@Mixin ChangeOptions change, @Mixin ResourceNames names)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).disable(names.get()));
  }

  /** Restarts a resource. */
  @Command(
      name = "restart",
      description =
          "Stop a resource of a running cluster, wait until it is stopped, and start it again. If you interrupt the command, `drover resource enable` starts the resource.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource restart web --wait=1min")
  public int restart(@Mixin ChangeOptions change, @Mixin ResourceName name)
      throws IOException, InputException {
    return change.restart(name.get());
  }

  /** Changes meta options. */
  @Command(
      name = "meta",
      description = "Change the options of a resource. `NAME=` removes an option.",
      footerHeading = "%nExample:%n",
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
    return change.apply(
        document ->
            new ResourceChanges(document)
                .changeOptions(name.get(), ResourceChanges.parseOptions(words)));
  }

  /** Lists or changes the defaults of options. */
  @Command(
      name = "defaults",
      description =
          "Set or list the default options of resources. `NAME=` removes an option. A set with a rule applies only while its condition is true. If several sets apply, the one with the highest score wins.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  drover resource defaults resource-stickiness=100",
        "  drover resource defaults set create id=night score=1 meta resource-stickiness=0 rule date-spec hours=0-5",
        "  drover resource defaults set delete resource-defaults"
      })
  public int changeDefaults(
      @Mixin ChangeOptions change,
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
      description = "Run a resource or group on several nodes at the same time.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource clone cache interleave=true")
  public int createClone(
      @Mixin ChangeOptions change,
      @Mixin ResourceName name,
      @Parameters(
              index = "1..*",
              paramLabel = "WORD",
              description = "The name of the clone (default: RESOURCE-clone), and its options.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return change.apply(
        document ->
            new ResourceChanges(document)
                .createClone(name.get(), new WordSections(words).first(), false));
  }

  /** Makes a promotable clone. */
  @Command(
      name = "promotable",
      description = "Run a resource on several nodes, and promote some of its instances.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource promotable db promoted-max=1")
  public int createPromotableClone(
      @Mixin ChangeOptions change,
      @Mixin ResourceName name,
      @Parameters(
              index = "1..*",
              paramLabel = "WORD",
              description = "The name of the clone (default: RESOURCE-clone), and its options.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return change.apply(
        document ->
            new ResourceChanges(document)
                .createClone(name.get(), new WordSections(words).first(), true));
  }

  /** Removes a clone. */
  @Command(
      name = "unclone",
      description =
          "Turn a clone back into a single resource. Constraints on the clone stay in effect.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource unclone storage-clone")
  public int removeClone(
      @Mixin ChangeOptions change,
      @Parameters(
              paramLabel = "RESOURCE",
              description = "The name of the clone, or of a resource in it.")
          String name)
      throws IOException, InputException {
    return change.apply(document -> new ResourceChanges(document).removeClone(name));
  }

  /** Takes resources out of a group. */
  @Command(
      name = "ungroup",
      description = "Remove resources from a group, without deleting them.",
      footerHeading = "%nExample:%n",
      footer = "  drover resource ungroup site")
  public int ungroup(@Mixin ChangeOptions change, @Mixin GroupMembers members)
      throws IOException, InputException {
    return members.remove(change);
  }

  /**
   * The place of a new resource in a group.
   *
   * @param neighbour the member next to it; null for the end of the group
   */
  record GroupPlace(String group, @Nullable String neighbour, boolean isAfter) {
    /** Returns the place that options or the words after {@code group} describe. */
    static @Nullable GroupPlace of(
        @Nullable String group, GroupPlaceOptions options, WordSections sections) {
      String neighbour = options.neighbour();
      if (group != null) {
        return new GroupPlace(group, neighbour, options.isAfter());
      }
      if (!sections.has("group")) {
        if (neighbour != null) {
          throw new InvalidWordsException(
              options.isAfter() ? "--after" : "--before", "`--group` with it");
        }
        return null;
      }
      List<String> words = sections.after("group");
      boolean isValid =
          words.size() == 1
              || (words.size() == 3 && List.of("before", "after").contains(words.get(1)));
      if (!isValid) {
        throw new InvalidWordsException(
            "group " + String.join(" ", words), "`group NAME` or `group NAME before RESOURCE`");
      }
      return words.size() == 1
          ? new GroupPlace(words.get(0), null, false)
          : new GroupPlace(words.get(0), words.get(2), words.get(1).equals("after"));
    }
  }
}
