package dev.drover.verification;

import dev.drover.model.fact.Finding;
import java.util.List;
import java.util.Optional;

/**
 * Words a finding's command for a rejected change. The cluster never got the setting that the
 * command corrects, so the change has to differ instead.
 */
final class SettingCorrection {
  /** The words before the arguments, such as {@code drover property set}. */
  private static final int COMMAND_LENGTH = 3;

  private SettingCorrection() {}

  /** Returns the hint; empty unless the finding has one command, which corrects a setting. */
  static Optional<String> describe(Finding finding) {
    List<String> words = finding.command();
    if (finding.commands().size() != 1 || words.size() <= COMMAND_LENGTH) {
      return Optional.empty();
    }
    List<String> arguments = words.subList(COMMAND_LENGTH, words.size());
    return switch (String.join(" ", words.subList(0, COMMAND_LENGTH))) {
      case "drover property set" -> Optional.of(quote(arguments) + " avoids this");
      case "drover property unset", "drover constraint delete" ->
          Optional.of("leaving out %s avoids this".formatted(quote(arguments)));
      case "drover resource meta", "drover resource update", "drover stonith update" ->
          Optional.of(describeForResource(finding, arguments));
      default -> Optional.empty();
    };
  }

  /** The advice may say which value belongs in place of a word such as {@code ADDRESS}. */
  private static String describeForResource(Finding finding, List<String> arguments) {
    String advice = finding.remedy().isEmpty() ? "" : finding.remedy() + ": ";
    return "%sfor %s, %s avoids this"
        .formatted(advice, arguments.get(0), quote(arguments.subList(1, arguments.size())));
  }

  private static String quote(List<String> words) {
    return "`" + String.join(" ", words) + "`";
  }
}
