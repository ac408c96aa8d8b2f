package dev.drover.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A program {@code docker} for a {@link LoneSystemd}. Its only container, {@code report}, is a
 * file, so it ignores signals and outlives its client. With {@code --visible}, that client keeps
 * its command line, as a real one does.
 */
final class FakeEngine {
  private static final String SCRIPT =
      """
      #!/bin/sh
      cd "$(dirname "$0")" || exit
      [ ! -e down ] || exit 1
      case " $* " in
        *" exit "*) for code; do :; done; exit "$code" ;;
        *" --detach "*) touch running ;;
        *" --visible "*) trap '' TERM; touch running; sleep 999; exit ;;
        *" --tty "*) touch running; exec sleep 999 ;;
        *" run "* | *" up "*) trap '' TERM; touch running; exec sleep 999 ;;
        *" ps "*) [ ! -e running ] || echo 0123456789ab ;;
        *" inspect "*) echo '0123456789ab|/report|running|"2199-01-01T00:00:00Z"|image|0|""||||' ;;
        *" stop "*) rm running ;;
      esac
      """;

  private final Path folder;

  /**
   * Creates an instance.
   *
   * @param runDirectory the path by which the {@code /run} of systemd is reached
   */
  FakeEngine(Path runDirectory, String name) {
    folder = runDirectory.resolve(name);
  }

  /** Writes the program, and returns its path for a unit. */
  String install() throws IOException {
    Path program = Files.createDirectory(folder).resolve("docker");
    Files.writeString(program, SCRIPT);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    return "/run/" + folder.getFileName() + "/docker";
  }

  boolean runsContainer() {
    return Files.exists(folder.resolve("running"));
  }

  /** Makes each further call fail. The container keeps its state. */
  void shutDown() throws IOException {
    Files.createFile(folder.resolve("down"));
  }
}
