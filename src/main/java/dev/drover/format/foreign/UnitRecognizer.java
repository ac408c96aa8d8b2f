package dev.drover.format.foreign;

import dev.drover.format.ShellCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes a systemd unit, and says how to run it. */
final class UnitRecognizer {
  private static final List<String> COMMON_SECTIONS = List.of("[Unit]", "[Install]");
  private static final String UNKNOWN_NAME = "NAME";

  /** The name of a unit's file, or of the directory with its drop-ins. */
  private static final Pattern FILE_NAME = Pattern.compile("(.+?)\\.([a-z]+)(\\.d)?");

  private UnitRecognizer() {}

  static Optional<Recognition> recognize(String text, String name) {
    if (significantLines(text).limit(1).noneMatch(UnitRecognizer::isSection)) {
      return Optional.empty();
    }
    Path file = Path.of(name).toAbsolutePath().normalize();
    List<String> lines = significantLines(text).toList();
    UnitKind kind =
        findKind(each -> lines.contains(each.section()))
            .or(() -> findKind(each -> findName(file, each).isPresent()))
            .orElse(UnitKind.SERVICE);
    String unit = findName(file, kind).orElse(UNKNOWN_NAME).replaceFirst("@$", "@INSTANCE");
    return Optional.of(new Recognition(kind.description(), suggest(kind, unit)));
  }

  private static Stream<String> significantLines(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"));
  }

  private static boolean isSection(String line) {
    return COMMON_SECTIONS.contains(line)
        || findKind(kind -> kind.section().equals(line)).isPresent();
  }

  private static Optional<UnitKind> findKind(Predicate<UnitKind> condition) {
    return Stream.of(UnitKind.values()).filter(condition).findFirst();
  }

  /** Returns the name of a unit without its suffix, if the path of its file tells it. */
  private static Optional<String> findName(Path file, UnitKind kind) {
    return Stream.of(file, file.resolve("..").normalize())
        .map(path -> FILE_NAME.matcher(String.valueOf(path.getFileName())))
        .filter(Matcher::matches)
        .filter(name -> name.group(2).equals(kind.suffix()))
        .map(name -> name.group(1))
        .findFirst();
  }

  private static String suggest(UnitKind kind, String name) {
    String fullName = name + "." + kind.suffix();
    return switch (kind) {
      // Without its suffix, the end of a name with a dot could be taken for one.
      case SERVICE, CONTAINER, KUBE ->
          suggestStarter(name.contains(".") ? name + ".service" : name);
      case POD -> suggestStarter(name + "-pod");
      case TIMER -> suggestStarter(fullName);
      case SOCKET, MOUNT, AUTOMOUNT, SWAP, PATH, TARGET ->
          "install the unit on every node, and add a resource with `agent: systemd:%s` to a cluster file"
              .formatted(fullName);
      case SLICE, SCOPE ->
          "Drover cannot run such a unit; for a service in it, use `drover config init service --unit NAME`";
    };
  }

  private static String suggestStarter(String unit) {
    return "install the unit on every node; to write a cluster file that runs it, use `drover config init service --unit %s`"
        .formatted(ShellCommand.quote(unit));
  }
}
