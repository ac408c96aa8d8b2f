package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.Drover;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates a class archive like that of an installation, with which a daemon starts faster. */
final class ClassArchive {
  private ClassArchive() {}

  /**
   * Creates an archive in a directory, and returns the options of Java that use it, including the
   * class path.
   *
   * @param loadedClasses the output of {@code -XX:DumpLoadedClassList}, which may still be growing
   */
  static List<String> create(String java, Path loadedClasses, Path folder) throws Exception {
    String lines = Files.readString(loadedClasses);
    Path list = folder.resolve("archive.list");
    Files.writeString(list, lines.substring(0, lines.lastIndexOf('\n') + 1));
    String classPath = packClasses(folder);
    String archive = "-XX:SharedArchiveFile=" + folder.resolve("archive.jsa");
    Path log = folder.resolve("archive.log");
    ProcessBuilder dump =
        new ProcessBuilder(
                java, "-Xshare:dump", "-XX:SharedClassListFile=" + list, archive, "-cp", classPath)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // These options may name an agent, such as a profiler, with which Java creates no archive.
    dump.environment().remove("JAVA_TOOL_OPTIONS");
    assertEquals(0, dump.start().waitFor(), Files.readString(log));
    return List.of(archive, "-cp", classPath);
  }

  /** Returns a class path that consists of jars, because Java cannot archive a directory. */
  private static String packClasses(Path folder) throws Exception {
    Path classes =
        Path.of(Drover.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String jar = folder.resolve("drover.jar").toString();
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    assertEquals(0, tool.run(System.out, System.err, "-c0f", jar, "-C", classes.toString(), "."));
    Stream<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar"));
    return Stream.concat(Stream.of(jar), libraries).collect(Collectors.joining(File.pathSeparator));
  }
}
