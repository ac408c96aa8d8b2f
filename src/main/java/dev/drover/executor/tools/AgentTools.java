package dev.drover.executor.tools;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Installs replacements for {@code crm_attribute} and other Pacemaker tools that agents call. */
public final class AgentTools {
  /** The directory for files of agents that a reboot may delete; agents expect that it exists. */
  public static final Path STATE_FOLDER = Path.of("/run/resource-agents");

  private static final List<String> SOURCED_FILES = List.of("ask", "attribute");

  /** The tools that are also offered in {@code /usr/sbin}. */
  static final List<String> TOOLS =
      List.of(
          "attrd_updater",
          "cibadmin",
          "crm_attribute",
          "crm_master",
          "crm_mon",
          "crm_node",
          "crm_resource",
          "crm_simulate");

  private static final List<String> PROGRAMS =
      Stream.concat(
              TOOLS.stream(),
              Stream.of("drover_eligibility", "pacemakerd", SystemToolLinks.DISPATCHER))
          .toList();

  /** Pacemaker tools without a replacement. They only report an error. */
  public static final List<String> UNSUPPORTED_PROGRAMS =
      List.of("crm_failcount", "crm_standby", "crm_ticket", "crmadmin", "stonith_admin");

  private final Path folder;

  /**
   * Creates an instance without installing anything.
   *
   * @param data the directory for data that must survive a restart of this node
   */
  public AgentTools(Path data) {
    folder = data.toAbsolutePath().resolve("agents");
  }

  /**
   * Creates the {@link #STATE_FOLDER}, unless the agents' package has created it at boot.
   *
   * @throws IOException if it cannot be created
   */
  public static void createStateFolder() throws IOException {
    Files.createDirectories(STATE_FOLDER);
  }

  /** Returns the absolute path of the directory with the tools. */
  public Path programFolder() {
    return folder.resolve("bin");
  }

  /** Returns the absolute path of the directory for requests and responses. */
  public Path requestFolder() {
    return folder.resolve("spool");
  }

  /**
   * Writes the tools of this version, readable by the superuser only.
   *
   * @throws IOException if a directory or file cannot be written, or if its file system does not
   *     allow executable files
   */
  public void install() throws IOException {
    for (Path each : List.of(folder, programFolder(), requestFolder())) {
      Files.createDirectories(each);
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwx------"));
    }
    for (String name : SOURCED_FILES) {
      write(name, name, "rw-------");
    }
    for (String name : UNSUPPORTED_PROGRAMS) {
      write("unsupported", name, "rwx------");
    }
    for (String name : PROGRAMS) {
      write(name, name, "rwx------");
      if (!Files.isExecutable(programFolder().resolve(name))) {
        throw new IOException(
            "`%s` cannot be executed%nhint: check whether its file system is mounted with noexec"
                .formatted(programFolder().resolve(name)));
      }
    }
    SystemProgramLinks.linkTools(programFolder());
  }

  /** Replaces a file atomically, so that a running agent never reads a part of it. */
  private void write(String resource, String name, String permissions) throws IOException {
    Path newFile = programFolder().resolve(name + ".new");
    try (InputStream text = AgentTools.class.getResourceAsStream(resource)) {
      if (text == null) {
        throw new FileNotFoundException("`" + resource + "` is missing from the program");
      }
      Files.copy(text, newFile, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.setPosixFilePermissions(newFile, PosixFilePermissions.fromString(permissions));
    Files.move(newFile, programFolder().resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Installs the tools, and passes their requests to a handler until the result is closed. If that
   * fails, the node continues without the tools.
   *
   * @param logger receives warnings
   */
  public AutoCloseable serve(ToolRequestFolder.RequestHandler handler, Consumer<String> logger) {
    try {
      createStateFolder();
    } catch (IOException e) {
      logger.accept(
          "`%s` cannot be created, and some agents cannot start without it: %s"
              .formatted(STATE_FOLDER, e.getMessage()));
    }
    try {
      install();
      return new ToolRequestFolder(requestFolder(), handler);
    } catch (IOException e) {
      logger.accept("agents on this node cannot set attributes: " + e.getMessage());
      return () -> {};
    }
  }
}
