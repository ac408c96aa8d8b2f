package dev.drover.daemon.alerts;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.tools.AgentTools;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.executor.tools.ToolRequestFolder.RequestHandler;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides {@code crm_attribute} and the other tools to alert agents.
 *
 * <p>Alert agents get their own copy with its own request directory, because the copy of resource
 * agents can change the cluster. It is installed for the first alert.
 */
final class AlertTools implements AutoCloseable {
  /**
   * The place for an unprivileged user's tools. Only the superuser can enter the data directory.
   */
  private static final Path CACHE_FOLDER = Path.of("/var/cache/drover");

  private static final int PUBLIC_FOLDER_MODE = 0755;
  private static final int GROUP_READS_MODE = 0750;

  /** With the set-group-ID bit, the daemon's responses belong to the group as well. */
  private static final int GROUP_WRITES_MODE = 02770;

  private final Path folder;
  private final AgentTools tools;
  private final UnprivilegedUser user;
  private final RequestHandler requestHandler;
  private final DaemonLogger logger;
  private boolean mayInstall = true;
  private @Nullable ToolRequestFolder requestFolder;

  AlertTools(
      Path folder, UnprivilegedUser user, RequestHandler requestHandler, DaemonLogger logger) {
    this.folder = folder;
    this.tools = new AgentTools(folder);
    this.user = user;
    this.requestHandler = requestHandler;
    this.logger = logger;
  }

  /** Returns a directory that the user can reach, and that no other daemon of this machine uses. */
  static Path chooseFolder(Path dataFolder, UnprivilegedUser user) {
    return user.name().isEmpty()
        ? dataFolder.resolve("alerts")
        : CACHE_FOLDER.resolve(
            "alerts-%08x".formatted(dataFolder.toAbsolutePath().toString().hashCode()));
  }

  /** Returns the program with the tools in its search path, unless they cannot be installed. */
  synchronized Program addTo(Program program) {
    if (mayInstall) {
      mayInstall = false;
      try {
        install();
      } catch (IOException e) {
        logger.warn(
            "alert agents cannot query the cluster: installing tools in `%s` failed: %s"
                .formatted(folder, e.getMessage()));
      }
    }
    if (requestFolder == null) {
      return program;
    }
    Map<String, String> environment = new HashMap<>(program.environment());
    environment.put(
        "PATH", tools.programFolder() + ":" + environment.getOrDefault("PATH", Program.PATH));
    return new Program(program.command(), environment, program.input(), program.timeout());
  }

  private void install() throws IOException {
    Path parent = folder.resolve("..").normalize();
    if (!Files.exists(parent)) {
      Files.setAttribute(Files.createDirectories(parent), "unix:mode", PUBLIC_FOLDER_MODE);
    }
    tools.install();
    if (!user.name().isEmpty()) {
      shareWithUser();
    }
    requestFolder = new ToolRequestFolder(tools.requestFolder(), requestHandler);
  }

  /** Lets the user's group run the tools and write requests, but not change the tools. */
  private void shareWithUser() throws IOException {
    GroupPrincipal group =
        folder
            .getFileSystem()
            .getUserPrincipalLookupService()
            .lookupPrincipalByGroupName(user.name());
    try (DirectoryStream<Path> files = Files.newDirectoryStream(tools.programFolder())) {
      for (Path file : files) {
        share(file, group, GROUP_READS_MODE);
      }
    }
    for (Path path = tools.programFolder();
        path != null && path.startsWith(folder);
        path = path.getParent()) {
      share(path, group, GROUP_READS_MODE);
    }
    share(tools.requestFolder(), group, GROUP_WRITES_MODE);
  }

  private static void share(Path path, GroupPrincipal group, int mode) throws IOException {
    Files.setAttribute(path, "posix:group", group);
    Files.setAttribute(path, "unix:mode", mode);
  }

  @Override
  public synchronized void close() {
    mayInstall = false;
    if (requestFolder != null) {
      requestFolder.close();
    }
  }
}
