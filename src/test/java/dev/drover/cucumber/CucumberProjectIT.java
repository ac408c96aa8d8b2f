package dev.drover.cucumber;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the example project of the manual with Maven, offline, against the jars of this build. */
@Tag(TestLevel.REAL)
class CucumberProjectIT {
  private static final Path EXAMPLE = Path.of("docs/cucumber");

  @TempDir private Path folder;

  @Test
  void featureOfTheExamplePassesWithItsPolicy() throws Exception {
    Path project = folder.resolve("project");
    try (Stream<Path> files = Files.walk(EXAMPLE)) {
      for (Path file : files.toList()) {
        Files.copy(file, project.resolve(EXAMPLE.relativize(file)));
      }
    }
    Path log = folder.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder(
            "mvn",
            "--batch-mode",
            "--offline",
            "test",
            "-Dmaven.repo.local=" + createRepository(),
            // The libraries count as present, whichever mirror they came from.
            "-Daether.enhancedLocalRepository.trackingFilename=untracked",
            "-DargLine=-XX:TieredStopAtLevel=1",
            "-Ddrover.home=" + Path.of("").toAbsolutePath());
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    Process maven =
        builder
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(maven.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      maven.descendants().forEach(ProcessHandle::destroyForcibly);
      maven.destroyForcibly();
    }
    assertThat(Files.readString(log))
        .contains("Tests run: 1, Failures: 0, Errors: 0", "BUILD SUCCESS");
  }

  /** JUnit would warn of each link that leaves the temporary directory. */
  @AfterEach
  void removeLinks() throws IOException {
    try (Stream<Path> files = Files.walk(folder, 2)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  /** Creates a repository with Drover, and with links to the libraries that this build has used. */
  private Path createRepository() throws IOException {
    String version = System.getProperty("drover.version");
    Path built = Path.of(System.getProperty("drover.built"));
    Path repository = folder.resolve("repository");
    Path drover = Files.createDirectories(repository.resolve("dev/drover/drover/" + version));
    Files.copy(Path.of("pom.xml"), drover.resolve("drover-" + version + ".pom"));
    for (String suffix : List.of(".jar", "-cucumber.jar")) {
      Files.copy(built.resolve("drover" + suffix), drover.resolve("drover-" + version + suffix));
    }
    try (Stream<Path> groups = Files.list(Path.of(System.getProperty("drover.repository")))) {
      for (Path group : groups.toList()) {
        String name = group.getFileName().toString();
        if (!name.equals("dev") && !name.startsWith(".")) {
          Files.createSymbolicLink(repository.resolve(name), group);
        }
      }
    }
    return repository;
  }
}
