package dev.drover.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the files, permissions and scripts of the Debian package and the archive. {@code
 * src/test/packaging/run} installs both.
 */
class PackageIT {
  private static final Path BUILD_FOLDER = Path.of(System.getProperty("drover.built", "target"));

  /** An entry of an archive, with the text of small files. */
  private record PackedFile(String mode, String owner, String target, String text) {}

  private static Map<String, PackedFile> control = Map.of();
  private static Map<String, PackedFile> data = Map.of();
  private static Map<String, PackedFile> archive = Map.of();

  @TempDir Path folder;

  @BeforeAll
  static void read() throws IOException {
    try (ArArchiveInputStream members =
        new ArArchiveInputStream(new BufferedInputStream(open("drover_*_all.deb")))) {
      for (ArArchiveEntry member = members.getNextEntry();
          member != null;
          member = members.getNextEntry()) {
        if (member.getName().startsWith("control.tar")) {
          control = readTar(members);
        } else if (member.getName().startsWith("data.tar")) {
          data = readTar(members);
        }
      }
    }
    try (InputStream file = open("drover-*.tar.gz")) {
      archive = readTar(file);
    }
  }

  private static InputStream open(String name) throws IOException {
    try (var files = Files.newDirectoryStream(BUILD_FOLDER, name)) {
      List<Path> found = new ArrayList<>();
      files.forEach(found::add);
      assertEquals(1, found.size(), () -> name + " in " + BUILD_FOLDER + ": " + found);
      return Files.newInputStream(found.get(0));
    }
  }

  private static Map<String, PackedFile> readTar(InputStream compressed) throws IOException {
    Map<String, PackedFile> files = new LinkedHashMap<>();
    TarArchiveInputStream entries =
        new TarArchiveInputStream(
            new GzipCompressorInputStream(new BufferedInputStream(compressed)));
    for (TarArchiveEntry entry = entries.getNextEntry();
        entry != null;
        entry = entries.getNextEntry()) {
      boolean isShort = entry.isFile() && entry.getSize() < 1 << 20;
      files.put(
          entry.getName().replaceFirst("^\\./", "").replaceFirst("/$", ""),
          new PackedFile(
              Integer.toOctalString(entry.getMode() & 0777),
              entry.getUserName() + ":" + entry.getGroupName(),
              String.valueOf(entry.getLinkName()),
              isShort ? new String(entries.readAllBytes(), StandardCharsets.UTF_8) : ""));
    }
    return files;
  }

  @Test
  void packageContainsTheProgramAndWhatBelongsToIt() {
    for (String file :
        List.of(
            "usr/share/drover/drover",
            "usr/share/drover/drover.jar",
            "usr/share/drover/lib/launcher.sh",
            "usr/share/drover/rules/2-fence/who-is-fenced.drl",
            "usr/share/drover/scenarios/validator-pair/cluster.yaml",
            "usr/lib/systemd/system/drover.service",
            "usr/lib/systemd/system/libpod-.scope.d/drover.conf",
            "usr/share/man/man1/drover-daemon.1.gz",
            "usr/share/bash-completion/completions/drover",
            "usr/share/zsh/vendor-completions/_drover",
            "usr/share/doc/drover/README.md",
            "usr/share/doc/drover/docs/install.md",
            "usr/share/doc/drover/copyright",
            "etc/default/drover")) {
      assertTrue(data.containsKey(file), () -> file + " is not in " + data.keySet());
    }
    assertEquals("../share/drover/drover", data.get("usr/bin/drover").target());
    assertEquals("/var/cache/drover", data.get("usr/share/drover/cache").target());
  }

  @Test
  void bothContainExactlyTheLibrariesThatTheProgramNeeds() throws IOException {
    Set<String> needed = new TreeSet<>();
    try (var jar = new java.util.jar.JarFile(BUILD_FOLDER.resolve("drover.jar").toFile())) {
      String path = jar.getManifest().getMainAttributes().getValue("Class-Path");
      needed.addAll(List.of(path.split(" ")));
    }
    assertEquals(needed, libraries(data, "usr/share/drover/"));
    assertEquals(needed, libraries(archive, "drover-[^/]*/"));
  }

  private static Set<String> libraries(Map<String, PackedFile> files, String folder) {
    Set<String> libraries = new TreeSet<>();
    files.keySet().stream()
        .filter(file -> file.matches(folder + "lib/.*\\.jar"))
        .forEach(file -> libraries.add(file.replaceFirst(folder, "")));
    return libraries;
  }

  @Test
  void filesBelongToRootAndOnlyProgramsAreExecutable() {
    data.forEach(
        (name, file) -> {
          assertEquals("root:root", file.owner(), name);
          if (file.target().isEmpty()) {
            boolean isExecutable = name.endsWith("/drover") && file.text().startsWith("#!/bin/sh");
            boolean isFolder = data.keySet().stream().anyMatch(each -> each.startsWith(name + "/"));
            assertEquals(isExecutable || isFolder ? "755" : "644", file.mode(), name);
          }
        });
  }

  @Test
  void onlySettingsAreConfigurationFiles() {
    assertEquals("/etc/default/drover\n", control.get("conffiles").text());
    assertEquals(
        List.of("etc/default/drover"),
        data.keySet().stream().filter(name -> name.matches("etc/.*/.*")).toList());
    assertFalse(data.keySet().stream().anyMatch(name -> name.startsWith("etc/drover")));
  }

  @Test
  void packageDependsOnJavaOnly() {
    String fields = control.get("control").text();
    assertTrue(
        fields.contains("\nDepends: default-jre-headless (>= 2:1.17) | java17-runtime-headless\n"),
        fields);
    assertFalse(fields.contains("[["), fields);
  }

  @Test
  void shellAcceptsTheScripts() throws Exception {
    List<PackedFile> scripts =
        new ArrayList<>(
            Stream.of("preinst", "postinst", "prerm", "postrm")
                .map(name -> control.get(name))
                .toList());
    scripts.forEach(script -> assertEquals("755", script.mode()));
    scripts.add(data.get("usr/share/drover/drover"));
    scripts.add(data.get("usr/share/drover/lib/launcher.sh"));
    for (PackedFile script : scripts) {
      Path file = Files.writeString(folder.resolve("script"), script.text());
      Process shell =
          new ProcessBuilder("sh", "-n", file.toString()).redirectErrorStream(true).start();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, shell.waitFor(), output);
    }
  }
}
