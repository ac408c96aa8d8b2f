package dev.drover.cli.policy;

import dev.drover.format.PackagedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Creates a working rule and its tests in the directory of a stage.
 *
 * @param folder the directory of the rules
 * @param name the name of the files, which replaces the word {@code NAME} in the templates
 * @param suffixes those of the files, such as {@code .drl}
 */
record RuleTemplate(Path folder, String stage, String name, List<String> suffixes) {
  List<Path> files() {
    return suffixes.stream().map(this::file).toList();
  }

  Path file(String suffix) {
    return folder.resolve(stage).resolve(name + suffix);
  }

  /** Returns one of the files that already exists. */
  Optional<Path> findExistingFile() {
    return files().stream().filter(Files::exists).findFirst();
  }

  void write() throws IOException {
    Files.createDirectories(folder.resolve(stage));
    for (String suffix : suffixes) {
      String resource = "/dev/drover/rules/templates/" + stage + suffix;

      String content = PackagedText.read(RuleTemplate.class, resource);
      Files.writeString(file(suffix), content.replace("NAME", name), StandardOpenOption.CREATE_NEW);
    }
  }
}
