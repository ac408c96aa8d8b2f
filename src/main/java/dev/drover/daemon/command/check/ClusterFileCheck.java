package dev.drover.daemon.command.check;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceCheck;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.protocol.Capability;
import dev.drover.protocol.NeededWithout;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Rejects a cluster file with settings that a running cluster cannot use, and any file while a node
 * runs an unsupported release.
 */
public final class ClusterFileCheck {

  /** The names of all members, which must be able to read each file. */
  private final Supplier<List<String>> members;

  private final NodeProtocolVersions protocolVersions;

  public ClusterFileCheck(Supplier<List<String>> members, NodeProtocolVersions protocolVersions) {
    this.members = members;
    this.protocolVersions = protocolVersions;
  }

  /**
   * Checks a configuration file.
   *
   * @throws IllegalArgumentException if it is only for simulations, or a member is unsupported
   */
  public void check(String name, String text) {
    rejectMemory(name, text);
    protocolVersions.requireSupported(members.get());
  }

  /**
   * Checks the releases of the nodes that a configuration names.
   *
   * @throws IllegalArgumentException if a node is unsupported
   */
  public void checkNodes(Configuration configuration) {
    protocolVersions.requireSupported(
        configuration.nodes().stream().map(NodeConfig::name).toList());
  }

  /**
   * Checks the options that a file adds to the present one. Those of the present file were accepted
   * before, so they do not prevent changes.
   *
   * @throws IllegalArgumentException if such an option is invalid
   */
  public void checkAddedOptions(String name, Configuration configuration, Configuration present) {
    checkOtherSignerCodes(name, configuration, present);
    checkHealthChecks(name, configuration);
    checkSecretFiles(name, configuration, present);
    checkReportingChecks(name, configuration, present);
  }

  @NeededWithout(Capability.REPORTING_CHECKS)
  private void checkReportingChecks(
      String name, Configuration configuration, Configuration present) {
    List<String> older =
        Stream.concat(members.get().stream(), configuration.nodes().stream().map(NodeConfig::name))
            .distinct()
            .filter(node -> protocolVersions.hasReportedOlder(node, Capability.REPORTING_CHECKS))
            .toList();
    if (!older.isEmpty()
        && !reportingChecksOf(present).containsAll(reportingChecksOf(configuration))) {
      throw new IllegalArgumentException(
          "%s: found a check with `on-fail: report`, expected none while %s runs %s, which would restart the service for it%nhint: upgrade every node first"
              .formatted(name, String.join(", ", older), Capability.OLDEST_RELEASE));
    }
  }

  private static List<List<String>> reportingChecksOf(Configuration configuration) {
    return ResourceCheck.in(configuration).stream()
        .filter(each -> each.check().onlyReports())
        .map(each -> List.of(each.resource(), each.check().name()))
        .toList();
  }

  /** No reader validates the checks and role commands of a CIB. */
  private static void checkHealthChecks(String name, Configuration configuration) {
    List<CheckMistake> mistakes =
        CheckConfig.allIn(configuration).map(CheckMistake::findAll).flatMap(List::stream).toList();
    if (!mistakes.isEmpty()) {
      CheckMistake mistake = mistakes.get(0);
      throw new IllegalArgumentException(
          "%s: found `%s`, expected %s".formatted(name, mistake.found(), mistake.expected()));
    }
  }

  /** Rejects exit codes that would be disregarded, so that the signer would be restarted. */
  private static void checkOtherSignerCodes(
      String name, Configuration configuration, Configuration present) {
    var added = ConfigurationSettings.list(configuration);
    added.removeIf(
        setting -> !setting.name().equals(OtherSignerCodes.OPTION) || setting.value().isEmpty());
    added.removeAll(ConfigurationSettings.list(present));
    for (var setting : added) {
      String found =
          "%s: found `%s: %s` in `%s`"
              .formatted(name, setting.name(), setting.value(), setting.owner().name());
      if (!OtherSignerCodes.isValid(setting.value())) {
        throw new IllegalArgumentException(
            found + ", expected codes from 1 to 255, such as `2` or `2, 70`");
      }
      boolean isUnit =
          configuration
              .findResource(setting.owner().name())
              .map(ResourceConfig::agent)
              .filter(agent -> agent.standard().equals("systemd"))
              .isPresent();
      if (!isUnit) {
        throw new IllegalArgumentException(
            found + ", expected that option only for a `systemd:` unit");
      }
    }
  }

  /** Rejects a new reference to a file that would be used as the password itself. */
  private static void checkSecretFiles(
      String name, Configuration configuration, Configuration present) {
    var added = ConfigurationSettings.list(configuration);
    added.removeIf(setting -> !setting.value().startsWith(Secrets.FILE_PREFIX));
    added.removeIf(setting -> isReadByCheck(setting, configuration));
    added.removeAll(ConfigurationSettings.list(present));
    for (var setting : added) {
      String found =
          "%s: found `secret-file:` in `%s` of `%s`"
              .formatted(name, setting.name(), setting.owner().name());
      boolean isOfAlert = setting.owner().isAlert();
      boolean isOfAgent =
          setting.owner().agents().stream()
              .anyMatch(agent -> agent.isFenceDevice() || agent.standard().equals("ocf"));
      if (!Secrets.isFileReference(setting.name(), setting.value())
          || CheckConfig.isCheckOrRoleOption(setting.name())
          || !(isOfAlert || isOfAgent)) {
        throw new IllegalArgumentException(
            found
                + ", expected it before an absolute path, in a password of a check, of an alert, or of an OCF or fence agent");
      }
    }
  }

  /** Whether a setting belongs to a check, whose references were examined with its other keys. */
  private static boolean isReadByCheck(
      ConfigurationSettings.Setting setting, Configuration configuration) {
    return setting.name().startsWith(CheckConfig.PREFIX)
        && configuration.findResource(setting.owner().name()).isPresent();
  }

  /** Rejects the section that only simulations read. */
  private static void rejectMemory(String name, String text) {
    try {
      if (!ConfigurationTextReader.isCibName(name)
          && text.contains("memory")
          && YamlTreeReader.parse(text, new ProblemCollector(name)) instanceof YamlNode.Mapping file
          && file.entries().containsKey("memory")) {
        throw new IllegalArgumentException(
            "%s: found `memory`, which only simulations read%nhint: remove it; a running cluster keeps its own memory"
                .formatted(name));
      }
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }
}
