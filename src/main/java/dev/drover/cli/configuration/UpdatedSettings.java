package dev.drover.cli.configuration;

import dev.drover.change.edit.WordSections;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The parameters that follow the name in commands that update a resource or fencing device. */
public final class UpdatedSettings {
  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "WORD",
      description =
          "Parameters as NAME=VALUE, then `op` NAME with settings, and `meta` with options.")
  private List<String> words = List.of();

  WordSections sections() {
    return new WordSections(words, "op", "meta");
  }
}
