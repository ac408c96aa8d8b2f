package dev.drover.executor.systemd;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.ContainerLaunch.Policy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Recognizes a service that starts containers through a script or another program. */
final class HiddenLaunch {
  private static final int MAX_SCRIPT_BYTES = 64 << 10;
  private static final Pattern ENGINE_UNIT = Pattern.compile("(docker|podman)\\.(service|socket)");
  private static final Pattern SHELL_LINE = Pattern.compile("#!.*sh\\b");

  private HiddenLaunch() {}

  /** Checks whether such containers may have a restart policy. Reads files, and so may block. */
  static boolean isSuspected(ServiceState service) {
    List<Policy> ofScripts =
        service
            .commands("ExecStartPre", "ExecStart", "ExecStartPost")
            .flatMap(
                command ->
                    ClientFinder.findPrograms(command.expand(service.variables(), false)).stream())
            .map(program -> List.of("sh", "-c", readScript(service, program)))
            .flatMap(shell -> ClientFinder.findLaunches(List.of(shell), Map.of()).stream())
            .map(launch -> launch.policy())
            .toList();
    if (!ofScripts.isEmpty() || UnitLaunches.existIn(service)) {
      return ofScripts.stream().anyMatch(policy -> policy != Policy.NONE);
    }
    boolean needsEngine =
        service.texts("Requires").anyMatch(ENGINE_UNIT.asMatchPredicate())
            || service.texts("After").anyMatch(ENGINE_UNIT.asMatchPredicate());
    return service.usesContainerEngine() || (needsEngine && service.remainsAfterExit());
  }

  /** Returns a shell script without its comments; empty if the file is something else. */
  private static String readScript(ServiceState service, String program) {
    try {
      Path file = Path.of("/", service.workingDirectory()).resolve(program);
      if (!Files.isRegularFile(file) || Files.size(file) > MAX_SCRIPT_BYTES) {
        return "";
      }
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      return program.endsWith(".sh") || SHELL_LINE.matcher(text).lookingAt()
          ? text.replaceAll("(?m)(^|\\s)#.*", "").replace("\\\n", "")
          : "";
    } catch (IOException | InvalidPathException unreadable) {
      return "";
    }
  }
}
