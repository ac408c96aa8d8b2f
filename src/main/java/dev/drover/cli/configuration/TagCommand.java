package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover tag}, which changes and lists names for several resources. */
@Command(name = "tag", description = "Manage tags, which name several resources at once.")
public final class TagCommand extends CommandWithSubcommands {
  private static final String SECTION = "tags";

  @Command(
      name = "list",
      aliases = {"config", "show"},
      description = "List the tags with their resources. `drover tag` does the same.",
      footer = "  drover tag list")
  int list(@Mixin ListOptions options) throws IOException, InputException {
    return options.print(
        List.of(SECTION),
        document -> ConfigurationListing.settings("Tags", document.section(SECTION)));
  }

  @Command(
      name = "create",
      description = "Create a tag.",
      footer = "  drover tag create frontends web nginx")
  int create(
      @Mixin ChangeOptions change,
      @Parameters(index = "0", paramLabel = "TAG", description = "The name of the tag.") String tag,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "RESOURCE",
              description = "The names of the resources.")
          List<String> resources)
      throws IOException, InputException {
    return change.apply(document -> {
      if (YamlNodes.get(tags(document), tag) != null) {
        throw document.problem(
            tag, "a new name", "use `drover tag update " + tag + " add …` to extend the tag");
      }
      setTag(document, tag, resources.stream().distinct().toList());
    });
  }

  @Command(
      name = "update",
      description = "Add resources to a tag, or remove some.",
      footer = "  drover tag update databases add cache remove db")
  int update(
      @Mixin ChangeOptions change,
      @Parameters(index = "0", paramLabel = "TAG", description = "The name of the tag.") String tag,
      @Parameters(
              index = "1..*",
              arity = "2..*",
              paramLabel = "WORD",
              description = "`add` or `remove` with names of resources, or both.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      WordSections sections = new WordSections(words, "add", "remove");
      if (!sections.first().isEmpty()) {
        throw new InvalidWordsException(sections.first().get(0), "`add` or `remove`");
      }
      List<String> resources = new ArrayList<>(resources(document, tag));
      for (String resource : sections.after("remove")) {
        if (!resources.remove(resource)) {
          throw document.unknownName(resource, "a resource with this tag", resources);
        }
      }
      sections.after("add").stream()
          .filter(resource -> !resources.contains(resource))
          .forEach(resources::add);
      if (resources.isEmpty()) {
        throw document.problem(
            tag,
            "a tag that keeps at least one resource",
            "use `drover tag delete " + tag + "` to delete the tag");
      }
      setTag(document, tag, resources);
    });
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Delete tags, and the constraints that name them.",
      footer = "  drover tag delete databases")
  int delete(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "TAG", description = "The names of the tags.")
          List<String> names)
      throws IOException, InputException {
    return change.apply(document -> {
      for (String name : names) {
        resources(document, name);
        document.setSection(SECTION, YamlNodes.without(tags(document), name));
      }
      document.rename(name -> names.contains(name) ? null : name);
    });
  }

  private static YamlNode.Mapping tags(ClusterDocument document) {
    return YamlNodes.asMap(document.section(SECTION));
  }

  private static List<String> resources(ClusterDocument document, String tag)
      throws InputException {
    YamlNode.Mapping tags = tags(document);
    if (!tags.entries().containsKey(tag)) {
      throw document.unknownName(tag, "the name of a tag", tags.entries().keySet());
    }
    return YamlNodes.textItems(YamlNodes.get(tags, tag));
  }

  private static void setTag(ClusterDocument document, String tag, List<String> resources) {
    document.setSection(SECTION, YamlNodes.with(tags(document), tag, YamlNodes.texts(resources)));
  }
}
