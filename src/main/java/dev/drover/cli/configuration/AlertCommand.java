package dev.drover.cli.configuration;

import dev.drover.change.edit.AlertChanges;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover alert}, which changes and lists the programs called for events. */
@Command(
    name = "alert",
    description = "Manage the programs that are notified of events.",
    subcommands = AlertCommand.RecipientCommand.class)
public final class AlertCommand extends CommandWithSubcommands {
  private static final String SECTION = "alerts";

  @Command(
      name = "list",
      aliases = {"config", "show"},
      description = "List the alerts. `drover alert` does the same.",
      footer = "  drover alert list")
  int list(@Mixin ListOptions options) throws IOException, InputException {
    return options.print(
        List.of(SECTION), document -> ConfigurationListing.settings("Alerts", byName(document)));
  }

  /** Returns the alerts as a map, as other settings are listed. */
  private static YamlNode byName(ClusterDocument document) {
    YamlNode.Mapping alerts = YamlNodes.map();
    for (YamlNode.Mapping alert : YamlNodes.mapItems(document.section(SECTION))) {
      alerts = YamlNodes.with(alerts, nameOf(alert), YamlNodes.without(alert, "alert"));
    }
    return alerts;
  }

  private static String nameOf(YamlNode.Mapping alert) {
    return Objects.requireNonNullElse(YamlNodes.getText(alert, "alert"), "");
  }

  @Command(
      name = "create",
      description = "Add an alert.",
      footer = {
        "  drover alert create log /usr/local/bin/alert_file.sh recipients /var/log/cluster.log",
        "  drover alert create mail /usr/local/bin/alert_smtp.sh email_sender=drover@example.com meta timeout=15s select nodes fencing recipients ops@example.com",
        "  drover alert create path=/usr/local/bin/alert_snmp.sh id=snmp options trap_node_states=all"
      })
  int create(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              paramLabel = "ALERT",
              description = "The name of the alert; or `id=ALERT` and `path=PROGRAM` in any order.")
          String name,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "PROGRAM",
              description = "The absolute path of the program. Each member needs it.")
          @Nullable String program,
      @Parameters(
              index = "2..*",
              paramLabel = "WORD",
              description =
                  "Environment variables as NAME=VALUE, optionally after `options`, then `meta` with options, `select` with kinds of events (nodes, fencing, resources, attributes), `attributes` with names of node attributes, and `recipients`.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return change.apply(document -> {
      AlertChanges changes = new AlertChanges(document);
      if (name.startsWith("id=") || name.startsWith("path=")) {
        changes.create(
            sections(
                Stream.concat(
                        Stream.of(name),
                        Stream.concat(
                            Stream.ofNullable(program),
                            Stream.ofNullable(words).flatMap(List::stream)))
                    .toList()));
      } else if (program == null) {
        throw new InvalidWordsException(name, "the path of a program after it");
      } else {
        changes.create(name, program, sections(words));
      }
    });
  }

  private static WordSections sections(@Nullable List<String> words) {
    return new WordSections(words, AlertChanges.KEYWORDS.toArray(String[]::new));
  }

  @Command(
      name = "update",
      description = "Change an alert. `NAME=` removes a setting.",
      footer = {
        "  drover alert update chat path=/usr/local/bin/alert_chat2.sh meta timeout=20s",
        "  drover alert update chat options channel=ops select nodes fencing"
      })
  int update(
      @Mixin ChangeOptions change,
      @Parameters(index = "0", paramLabel = "ALERT", description = "The name of the alert.")
          String name,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "WORD",
              description =
                  "`path=PROGRAM`, and the arguments of `drover alert create`. `select`, `attributes` and `recipients` replace the whole list.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(document -> new AlertChanges(document).update(name, sections(words)));
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Delete alerts.",
      footer = "  drover alert delete chat")
  int delete(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "ALERT", description = "The names of the alerts.")
          List<String> names)
      throws IOException, InputException {
    return change.apply(document -> new AlertChanges(document).delete(names));
  }

  /** Implements {@code drover alert recipient}. */
  @Command(name = "recipient", description = "Manage the recipients of an alert.")
  static final class RecipientCommand extends CommandWithSubcommands {

    @Command(
        name = "add",
        description = "Add a recipient to an alert.",
        footer = "  drover alert recipient add chat value=night-shift options language=en")
    int add(
        @Mixin ChangeOptions change,
        @Parameters(index = "0", paramLabel = "ALERT", description = "The name of the alert.")
            String alert,
        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "WORD",
                description =
                    "`value=RECIPIENT`, then `options` with environment variables and `meta` with options that apply only to this recipient.")
            List<String> words)
        throws IOException, InputException {
      return change.apply(
          document -> new AlertChanges(document).addRecipient(alert, sections(words)));
    }

    @Command(
        name = "update",
        description = "Change a recipient. `NAME=` removes a setting.",
        footer = "  drover alert recipient update ops value=admins")
    int update(
        @Mixin ChangeOptions change,
        @Parameters(
                index = "0",
                paramLabel = "RECIPIENT",
                description = "The recipient, or its ID, such as `chat-recipient-1`.")
            String recipient,
        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "WORD",
                description = "The same arguments as for `drover alert recipient add`.")
            List<String> words)
        throws IOException, InputException {
      return change.apply(
          document -> new AlertChanges(document).updateRecipient(recipient, sections(words)));
    }

    @Command(
        name = "delete",
        aliases = "remove",
        description = "Remove recipients from their alerts.",
        footer = "  drover alert recipient delete ops")
    int delete(
        @Mixin ChangeOptions change,
        @Parameters(
                arity = "1..*",
                paramLabel = "RECIPIENT",
                description = "The recipients, or their IDs, such as `chat-recipient-1`.")
            List<String> recipients)
        throws IOException, InputException {
      return change.apply(document -> new AlertChanges(document).deleteRecipients(recipients));
    }
  }
}
