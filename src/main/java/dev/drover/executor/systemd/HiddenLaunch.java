package dev.drover.executor.systemd;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.ContainerLaunch.Policy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes a service that starts containers through a script or another program. */
final class HiddenLaunch {
  private static final int MAX_SCRIPT_BYTES = 64 << 10;
  private static final int MAX_PROGRAMS = 500;
  private static final Pattern ENGINE_UNIT = Pattern.compile("(docker|podman)\\.(service|socket)");
  private static final Pattern SHELL_LINE = Pattern.compile("#!.*sh\\b");

  private HiddenLaunch() {}

  /** Checks whether such containers may have a restart policy. Reads files, and so may block. */
  static boolean isSuspected(ServiceState service) {
    List<Policy> ofMain = policiesInScripts(service, "ExecStart");
    List<Policy> ofOthers = policiesInScripts(service, "ExecStartPre", "ExecStartPost");
    if (Stream.concat(ofMain.stream(), ofOthers.stream())
        .anyMatch(policy -> policy != Policy.NONE)) {
      return true;
    }
    if (!ofMain.isEmpty() || UnitLaunches.existInMainCommands(service)) {
      return false;
    }
    boolean isVisible = UnitLaunches.existIn(service);
    boolean needsEngine =
        isVisible
            || Stream.of("Requires", "After")
                .flatMap(service::texts)
                .anyMatch(ENGINE_UNIT.asMatchPredicate());
    boolean isLauncher =
        service.remainsAfterExit()
            || service.commands("ExecStart").anyMatch(main -> main.path().matches("(.*/)?make"));
    return (service.usesContainerEngine() && !isVisible) || (needsEngine && isLauncher);
  }

  /** Follows the scripts that some commands call, and those that these call in turn. */
  private static List<Policy> policiesInScripts(ServiceState service, String... settings) {
    Deque<String> programs = new ArrayDeque<>();
    service
        .commands(settings)
        .forEach(command ->
            programs.addAll(ClientFinder.findPrograms(command.expand(service.variables(), false))));
    List<Policy> policies = new ArrayList<>();
    for (int i = 0; i < MAX_PROGRAMS && !programs.isEmpty(); i++) {
      List<String> shell = List.of("sh", "-c", readScript(service, programs.remove()));
      ClientFinder.findLaunches(List.of(shell), Map.of())
          .forEach(launch -> policies.add(launch.policy()));
      ClientFinder.findPrograms(shell).stream().limit(MAX_PROGRAMS).forEach(programs::add);
    }
    return policies;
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
