package dev.drover.format.foreign;

import dev.drover.format.ShellCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a Compose file, and says how to run its project. */
final class ComposeRecognizer {
  /** The files that Compose reads when it is given only their directory. */
  private static final Pattern USUAL_NAME =
      Pattern.compile("(docker-)?compose(\\.override)?\\.ya?ml");

  private ComposeRecognizer() {}

  static Optional<Recognition> recognize(String text, String name) {
    return ComposeShape.matches(text)
        ? Optional.of(new Recognition("a Compose file", suggest(Path.of(name))))
        : Optional.empty();
  }

  private static String suggest(Path given) {
    Path file = given.toAbsolutePath().normalize();
    Path folder = file.getParent();
    if (folder == null || isStream(file)) {
      return suggestStarter("DIR") + ", where DIR is the absolute path of the project's directory";
    }
    String suggestion = suggestStarter(folder.toString());
    return USUAL_NAME.matcher(file.getFileName().toString()).matches()
        ? suggestion
        : suggestion + "\nhint: name the file `compose.yaml`, so that Compose finds it there";
  }

  /** A redirection makes a regular file of {@code /dev/stdin}, but the project is elsewhere. */
  private static boolean isStream(Path file) {
    return !Files.isRegularFile(file)
        || file.startsWith("/dev/stdin")
        || file.startsWith("/dev/fd");
  }

  private static String suggestStarter(String folder) {
    return "to write a cluster file that runs this project, use `drover config init service --unit %s`"
        .formatted(ShellCommand.quote("compose:" + folder));
  }
}
