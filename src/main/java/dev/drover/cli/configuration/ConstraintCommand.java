package dev.drover.cli.configuration;

import dev.drover.change.edit.ConstraintChanges;
import dev.drover.change.edit.ConstraintKind;
import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.LocationChanges;
import dev.drover.change.edit.LocationRuleChanges;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ResourceNames;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover constraint}, which adds, deletes and lists constraints. */
@Command(
    name = "constraint",
    description = "Manage location, order and colocation constraints.",
    subcommands = ConstraintCommand.RuleCommand.class)
public final class ConstraintCommand extends CommandWithSubcommands {
  private static final List<String> REMOVAL_VERBS = List.of("remove", "delete");

  @Command(
      name = "list",
      aliases = {"config", "show"},
      description = "List all constraints with their names. `drover constraint` does the same.",
      footer = "  drover constraint list")
  int list(
      @Mixin ListOptions options,
      @Mixin FullListOptions full,
      @Parameters(
              arity = "0..1",
              paramLabel = "KIND",
              description = "List only `location`, `order`, `colocation` or `ticket` constraints.")
          @Nullable String kind)
      throws IOException, InputException {
    List<ConstraintKind> kinds =
        Stream.of(ConstraintKind.values())
            .filter(each -> kind == null || each.name().equalsIgnoreCase(kind))
            .toList();
    if (kinds.isEmpty()) {
      throw UsageException.unknownWord(
          kind == null ? "" : kind,
          "a kind of constraint",
          List.of("location", "order", "colocation", "ticket"));
    }
    return options.print(
        List.of("constraints"),
        document -> ConfigurationListing.constraints(document, kinds, name -> true));
  }

  @Command(
      name = "ref",
      description = "List the constraints that name some resources.",
      footer = "  drover constraint ref web")
  int listReferences(@Mixin ListOptions options, @Mixin ResourceNames resources)
      throws IOException, InputException {
    return options.print(
        List.of("constraints"),
        document -> {
          document.expandTags(resources.get()); // rejects an unknown name
          List<String> names =
              resources.get().stream()
                  .flatMap(resource -> document.constraintsNaming(resource).stream())
                  .toList();
          return ConfigurationListing.constraints(
              document, List.of(ConstraintKind.values()), names::contains);
        });
  }

  @Command(
      name = "location",
      description =
          "Make a resource prefer or avoid nodes, by name or by a rule about their attributes and the date. In a rule, put `#uname` and parentheses in quotes.",
      footer = {
        "  drover constraint location web prefers node1=50",
        "  drover constraint location web avoids node2",
        "  drover constraint location add away cache node2 -INFINITY resource-discovery=never",
        "  drover constraint location web rule score=100 rack eq r1 and date-spec hours=9-16",
        "  drover constraint location db rule role=Promoted score=-INFINITY not_defined pingd or pingd lt integer 1",
        "  drover constraint location web rule date in_range 2027-01-01 to duration weeks=2"
      })
  int setLocation(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              paramLabel = "RESOURCE",
              description =
                  "The name of the resource, or regexp%%PATTERN for several. Or `add` with NAME RESOURCE NODE SCORE [resource-discovery=WORD], or `remove` with names of constraints.")
          String resource,
      @Parameters(
              index = "1",
              paramLabel = "prefers|avoids|rule",
              description = "The kind of constraint.")
          String verb,
      @Parameters(
              index = "2..*",
              paramLabel = "NODE[=SCORE]",
              description =
                  "The nodes (default score: INFINITY). For a rule: [id=NAME] [role=ROLE] [resource-discovery=WORD] [score=SCORE|score-attribute=ATTRIBUTE], and an expression with defined, not_defined, lt, gt, lte, gte, eq, ne, date, date-spec, and, or and parentheses.")
          @Nullable List<String> rest)
      throws IOException, InputException {
    List<String> words = Objects.requireNonNullElse(rest, List.of());
    return change.apply(document -> {
      List<String> afterFirst = Stream.concat(Stream.of(verb), words.stream()).toList();
      if (verb.equals("rule")) {
        new LocationRuleChanges(document).addConstraint(resource, words);
      } else if (List.of("prefers", "avoids").contains(verb)) {
        if (words.isEmpty()) {
          throw new InvalidWordsException(verb, "nodes after it");
        }
        new LocationChanges(document).setLocation(resource, verb.equals("prefers"), words);
      } else if (resource.equals("add")) {
        new LocationChanges(document).addLocation(afterFirst);
      } else if (REMOVAL_VERBS.contains(resource)) {
        new ConstraintChanges(document).delete(afterFirst);
      } else {
        throw new InvalidWordsException(verb, "`prefers`, `avoids` or `rule`");
      }
    });
  }

  @Command(
      name = "order",
      description = "Add or remove order constraints, which make an action wait for another.",
      footer = {
        "  drover constraint order cache then web",
        "  drover constraint order stop web then stop db kind=Optional",
        "  drover constraint order set db cache sequential=false set web",
        "  drover constraint order remove web"
      })
  int order(
      @Mixin ChangeOptions change,
      @Parameters(
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "[ACTION] RESOURCE then [ACTION] RESOURCE with options such as kind=Optional; or `set` with resources, several times; or `remove` with resources.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      ConstraintChanges changes = new ConstraintChanges(document);
      if (isRemoval(words)) {
        changes.removeFromOrders(words.subList(1, words.size()));
      } else if (words.get(0).equals("set")) {
        changes.addSets("order-sets", YamlNodes.map(), sets(words));
      } else {
        changes.addOrder(words);
      }
    });
  }

  private static boolean isRemoval(List<String> words) {
    return words.size() > 1 && REMOVAL_VERBS.contains(words.get(0));
  }

  private static WordSections sets(List<String> words) {
    return new WordSections(words, "set", "setoptions");
  }

  @Command(
      name = "colocation",
      description = "Add or remove colocation constraints, which keep resources together or apart.",
      footer = {
        "  drover constraint colocation add cache with db",
        "  drover constraint colocation add backup with Promoted db -INFINITY",
        "  drover constraint colocation remove web db"
      })
  int colocate(
      @Mixin ChangeOptions change,
      @Parameters(
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "`add` [ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] and options; or `set` with resources, several times; or `remove` RESOURCE RESOURCE.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      ConstraintChanges changes = new ConstraintChanges(document);
      if (isRemoval(words)) {
        changes.removeColocation(words.subList(1, words.size()));
      } else if (words.get(0).equals("set")) {
        changes.addSets("colocate-sets", YamlNodes.texts(Map.of("score", "INFINITY")), sets(words));
      } else {
        changes.addColocation(words.subList(words.get(0).equals("add") ? 1 : 0, words.size()));
      }
    });
  }

  @Command(
      name = "ticket",
      description = "Add or remove ticket constraints, which make a resource depend on a ticket.",
      footer = {
        "  drover constraint ticket add siteA web loss-policy=stop",
        "  drover constraint ticket remove siteA db"
      })
  int requireTicket(
      @Mixin ChangeOptions change,
      @Parameters(
              arity = "2..*",
              paramLabel = "WORD",
              description =
                  "`add` TICKET [ROLE] RESOURCE with options; or `set` with resources and `setoptions ticket=TICKET`; or `remove` TICKET RESOURCE.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      ConstraintChanges changes = new ConstraintChanges(document);
      if (isRemoval(words)) {
        changes.removeTicket(words.subList(1, words.size()));
      } else if (words.get(0).equals("set")) {
        changes.addSets("sets", YamlNodes.map(), sets(words));
      } else {
        changes.addTicket(words.subList(words.get(0).equals("add") ? 1 : 0, words.size()));
      }
    });
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description =
          "Delete constraints by their names, which `drover constraint` lists, or by the ids that `pcs` would have given them.",
      footer = "  drover constraint delete web-on-node1")
  int delete(
      @Mixin ChangeOptions change,
      @Parameters(
              arity = "1..*",
              paramLabel = "NAME",
              description = "The names of the constraints.")
          List<String> names)
      throws IOException, InputException {
    return change.apply(document -> new ConstraintChanges(document).delete(names));
  }

  /** Implements {@code drover constraint rule}. */
  @Command(name = "rule", description = "Add or delete rules of location constraints.")
  static final class RuleCommand extends CommandWithSubcommands {

    @Command(
        name = "add",
        description = "Add a rule to a location constraint. Each rule gives its own score.",
        footer = "  drover constraint rule add db-by-rule score=5 defined ssd")
    int add(
        @Mixin ChangeOptions change,
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the constraint.")
            String name,
        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "WORD",
                description =
                    "[role=ROLE] [score=SCORE|score-attribute=ATTRIBUTE], and an expression as in `drover constraint location`.")
            List<String> words)
        throws IOException, InputException {
      return change.apply(document -> new LocationRuleChanges(document).add(name, words));
    }

    @Command(
        name = "delete",
        aliases = "remove",
        description =
            "Delete rules of location constraints. A constraint that loses its only rule is deleted, too.",
        footer = "  drover constraint rule delete db-by-rule")
    int delete(
        @Mixin ChangeOptions change,
        @Parameters(
                arity = "1..*",
                paramLabel = "NAME",
                description =
                    "The names of the constraints; if one has several rules, with `-rule`, `-rule-2` and so on after it.")
            List<String> names)
        throws IOException, InputException {
      return change.apply(document -> new LocationRuleChanges(document).delete(names));
    }
  }
}
