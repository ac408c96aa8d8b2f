package dev.drover.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.packaging.RpmHeader.Tag;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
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
 * Checks the files, permissions and scripts of the Debian package, the RPM and the archive. {@code
 * src/test/packaging/run} installs them.
 */
class PackageIT {
  private static final Path BUILD_FOLDER = Path.of(System.getProperty("drover.built", "target"));

  private static final int RPM_CONFIG = 1;
  private static final int RPM_DOCUMENT = 2;
  private static final int RPM_NOREPLACE = 16;
  private static final int RPM_LICENCE = 128;

  /** An entry of an archive, with the text of small files, and the SHA-256 digest of all files. */
  private record PackedFile(String mode, String owner, String target, String text, String digest) {
    boolean isFolder() {
      return target.isEmpty() && digest.isEmpty();
    }

    String describe() {
      return target.isEmpty() ? mode + " " + owner + " " + digest : "link to " + target;
    }
  }

  private static Map<String, PackedFile> control = Map.of();
  private static Map<String, PackedFile> data = Map.of();
  private static Map<String, PackedFile> archive = Map.of();
  private static Map<String, PackedFile> rpm = Map.of();
  private static RpmHeader rpmHeader;

  @TempDir Path folder;

  @BeforeAll
  static void read() throws Exception {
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
    try (InputStream file = open("drover-*.noarch.rpm")) {
      rpmHeader = RpmHeader.read(file);
      rpm = readFiles(rpmHeader);
    }
  }

  private static Map<String, PackedFile> readFiles(RpmHeader header) {
    List<Integer> modes = header.numbers(Tag.FILE_MODES);
    List<String> users = header.texts(Tag.FILE_USERS);
    List<String> groups = header.texts(Tag.FILE_GROUPS);
    List<String> targets = header.texts(Tag.FILE_LINK_TARGETS);
    List<String> digests = header.texts(Tag.FILE_DIGESTS);
    List<String> paths = header.paths();
    Map<String, PackedFile> files = new LinkedHashMap<>();
    for (int i = 0; i < paths.size(); i++) {
      String mode = Integer.toOctalString(modes.get(i) & 0777);
      String owner = users.get(i) + ":" + groups.get(i);
      files.put(paths.get(i), new PackedFile(mode, owner, targets.get(i), "", digests.get(i)));
    }
    return files;
  }

  private static InputStream open(String name) throws IOException {
    try (var files = Files.newDirectoryStream(BUILD_FOLDER, name)) {
      List<Path> found = new ArrayList<>();
      files.forEach(found::add);
      assertEquals(1, found.size(), () -> name + " in " + BUILD_FOLDER + ": " + found);
      return Files.newInputStream(found.get(0));
    }
  }

  private static Map<String, PackedFile> readTar(InputStream compressed) throws Exception {
    Map<String, PackedFile> files = new LinkedHashMap<>();
    TarArchiveInputStream entries =
        new TarArchiveInputStream(
            new GzipCompressorInputStream(new BufferedInputStream(compressed)));
    for (TarArchiveEntry entry = entries.getNextEntry();
        entry != null;
        entry = entries.getNextEntry()) {
      byte[] content = entries.readAllBytes();
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
      files.put(
          entry.getName().replaceFirst("^\\./", "").replaceFirst("/$", ""),
          new PackedFile(
              Integer.toOctalString(entry.getMode() & 0777),
              entry.getUserName() + ":" + entry.getGroupName(),
              String.valueOf(entry.getLinkName()),
              content.length < 1 << 20 ? new String(content, StandardCharsets.UTF_8) : "",
              entry.isDirectory() ? "" : HexFormat.of().formatHex(digest)));
    }
    return files;
  }

  @Test
  void packageContainsTheProgramAndWhatBelongsToIt() {
    for (String file :
        List.of(
            "usr/share/drover/drover",
            "usr/share/drover/drover.jar",
            "usr/share/drover/drover-cucumber.jar",
            "usr/share/drover/lib/launcher.sh",
            "usr/share/drover/lib/training.sh",
            "usr/share/drover/rules/2-fence/who-is-fenced.drl",
            "usr/share/drover/scenarios/validator-pair/cluster.yaml",
            "usr/lib/systemd/system/drover.service",
            "usr/lib/systemd/system/libpod-.scope.d/drover.conf",
            "usr/lib/firewalld/services/drover.xml",
            "usr/share/man/man1/drover-daemon.1.gz",
            "usr/share/bash-completion/completions/drover",
            "usr/share/zsh/vendor-completions/_drover",
            "usr/share/doc/drover/README.md",
            "usr/share/doc/drover/docs/install.md",
            "usr/share/doc/drover/copyright",
            "usr/share/doc/drover/NOTICE",
            "etc/default/drover")) {
      assertTrue(data.containsKey(file), () -> file + " is not in " + data.keySet());
    }
    assertEquals("../share/drover/drover", data.get("usr/bin/drover").target());
    assertEquals("/var/cache/drover", data.get("usr/share/drover/cache").target());
    assertEquals("../doc/drover/docs", data.get("usr/share/drover/docs").target());
  }

  @Test
  void bothContainExactlyTheLibrariesThatTheProgramNeeds() throws IOException {
    Set<String> needed = new TreeSet<>();
    try (var jar = new JarFile(BUILD_FOLDER.resolve("drover.jar").toFile())) {
      String path = jar.getManifest().getMainAttributes().getValue("Class-Path");
      needed.addAll(List.of(path.split(" ")));
    }
    assertEquals(needed, libraries(data, "usr/share/drover/"));
    assertEquals(needed, libraries(archive, "drover-[^/]*/"));
  }

  @Test
  void jarContainsNoBuildStep() throws IOException {
    Path sources = Path.of("src/build/java");
    try (JarFile jar = new JarFile(BUILD_FOLDER.resolve("drover.jar").toFile());
        Stream<Path> files = Files.walk(sources)) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .map(file -> sources.relativize(file).toString().replace(".java", ".class"))
          .allMatch(name -> jar.getEntry(name) == null);
    }
  }

  @Test
  void everyLibraryHasTheTermsOfALicence() {
    String[] sections = data.get("usr/share/doc/drover/THIRD-PARTY-NOTICES").text().split("={100}");
    List<String> terms =
        Stream.of(sections)
            .filter(section ->
                Stream.of(
                        "Grant of Copyright License",
                        "GRANT OF RIGHTS",
                        "Permission is hereby granted",
                        "Redistribution and use in source")
                    .anyMatch(section::contains))
            .flatMap(String::lines)
            .filter(line -> line.startsWith("lib/"))
            .toList();

    assertThat(terms).hasSameElementsAs(libraries(data, "usr/share/drover/"));
  }

  @Test
  void sbomListsEveryLibraryWithItsDigest() throws IOException {
    assertThat(readSbom().findValuesAsText("content"))
        .containsExactlyInAnyOrderElementsOf(
            libraries(data, "usr/share/drover/").stream()
                .map(library -> data.get("usr/share/drover/" + library).digest())
                .toList());
  }

  @Test
  void sbomListsTheLibrariesInsideRatis() throws IOException {
    JsonNode ratis =
        readSbom()
            .get("dependencies")
            .valueStream()
            .filter(entry -> entry.get("ref").asText().contains("/ratis-thirdparty-misc@"))
            .findFirst()
            .orElseThrow();

    assertThat(ratis.get("dependsOn").valueStream().map(JsonNode::asText).toList())
        .anyMatch(url -> url.startsWith("pkg:maven/io.netty/netty-codec-http2@4."))
        .anyMatch(url -> url.startsWith("pkg:maven/io.grpc/grpc-core@1."))
        .isSubsetOf(readSbom().findValuesAsText("purl"));
  }

  private static JsonNode readSbom() throws IOException {
    return new ObjectMapper().readTree(data.get("usr/share/doc/drover/drover.cdx.json").text());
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
    data.forEach((name, file) -> {
      assertEquals("root:root", file.owner(), name);
      if (file.target().isEmpty()) {
        boolean isProgram =
            name.endsWith("/drover")
                || name.startsWith("usr/lib/ocf/")
                || name.startsWith("usr/share/drover/scenarios/");
        boolean isExecutable = isProgram && file.text().startsWith("#!/");
        assertEquals(isExecutable || file.isFolder() ? "755" : "644", file.mode(), name);
      }
    });
  }

  @Test
  void packageAndArchiveContainTheShippedAgent() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("packaging/ocf"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(data).containsKey("usr/lib/" + Path.of("packaging").relativize(file));
        assertThat(archive.keySet()).anyMatch(name -> name.endsWith("/" + file));
      }
    }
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
  void rpmContainsTheFilesOfTheDebianPackage() {
    Map<String, PackedFile> expected = new HashMap<>(data);
    expected.put("etc/sysconfig/drover", expected.remove("etc/default/drover"));
    expected.put(
        "usr/share/zsh/site-functions/_drover",
        expected.remove("usr/share/zsh/vendor-completions/_drover"));
    expected.remove("usr/share/doc/drover/changelog.gz");
    expected.remove("usr/share/doc/drover/copyright");
    expected.remove("usr/share/lintian/overrides/drover");
    archive.keySet().stream()
        .filter(name -> name.matches("[^/]*/LICENSE"))
        .forEach(name -> expected.put("usr/share/licenses/drover/LICENSE", archive.get(name)));

    assertThat(describeFiles(rpm)).hasSameElementsAs(describeFiles(expected));
  }

  private static List<String> describeFiles(Map<String, PackedFile> files) {
    return files.entrySet().stream()
        .filter(file -> !file.getValue().isFolder())
        .map(file -> file.getKey() + ": " + file.getValue().describe())
        .toList();
  }

  /** {@code cluster init --install} rejects a machine with node files in {@code /etc/drover}. */
  @Test
  void rpmOwnsItsOwnFoldersAndNoneOfTheSystemOrOfTheOperator() {
    List<String> folders = rpm.keySet().stream().filter(name -> rpm.get(name).isFolder()).toList();
    Set<String> expected = new TreeSet<>();
    data.keySet().stream()
        .filter(name -> data.get(name).isFolder() && name.contains("/drover"))
        .forEach(expected::add);
    expected.addAll(
        List.of(
            "usr/lib/systemd/system/libpod-.scope.d",
            "usr/share/licenses/drover",
            "usr/share/zsh",
            "usr/share/zsh/site-functions",
            "var/cache/drover"));

    assertThat(folders).hasSameElementsAs(expected);
    assertThat(folders).map(name -> rpm.get(name).describe()).containsOnly("755 root:root ");
  }

  @Test
  void rpmNeverReplacesChangedSettings() {
    List<Integer> flags = rpmHeader.numbers(Tag.FILE_FLAGS);
    assertThat(flags).filteredOn(flag -> (flag & RPM_CONFIG) != 0).hasSize(1);
    assertThat(rpmFlags("etc/sysconfig/drover")).isEqualTo(RPM_CONFIG | RPM_NOREPLACE);
  }

  /** An installation without documents omits the files with that flag. */
  @Test
  void rpmMarksDocumentsAndTheLicence() {
    assertThat(rpmFlags("usr/share/doc/drover/README.md")).isEqualTo(RPM_DOCUMENT);
    assertThat(rpmFlags("usr/share/man/man1/drover.1.gz")).isEqualTo(RPM_DOCUMENT);
    assertThat(rpmFlags("usr/share/licenses/drover/LICENSE")).isEqualTo(RPM_LICENCE);
    assertThat(rpmFlags("usr/share/drover/drover.jar")).isZero();
  }

  private static int rpmFlags(String path) {
    return rpmHeader.numbers(Tag.FILE_FLAGS).get(rpmHeader.paths().indexOf(path));
  }

  @Test
  void rpmRequiresJavaAndOnlyRecommendsAgents() {
    assertThat(rpmHeader.texts(Tag.REQUIRES))
        .anyMatch(name -> name.startsWith("(java-17-headless or "))
        .contains("/usr/sbin/useradd")
        .doesNotContain("shadow-utils", "firewalld-filesystem")
        .noneMatch(name -> name.contains("agents"));
    assertThat(rpmHeader.texts(Tag.RECOMMENDS)).contains("resource-agents", "fence-agents-all");
  }

  @Test
  void rpmOfASnapshotIsOlderThanTheRelease() {
    boolean isSnapshot = control.get("control").text().contains("~snapshot");
    assertThat(rpmHeader.texts(Tag.RELEASE)).containsExactly(isSnapshot ? "0.snapshot" : "1");
  }

  @Test
  void packagesContainTheTestedScripts() throws IOException {
    for (String name : List.of("preinst", "postinst", "prerm", "postrm")) {
      assertThat(control.get(name).text())
          .isEqualToIgnoringNewLines(MaintainerScriptsTest.readScript("debian/" + name));
    }
    for (Tag tag : List.of(Tag.PRE, Tag.POST, Tag.PREUN, Tag.POSTUN, Tag.POSTTRANS)) {
      assertThat(rpmHeader.texts(tag))
          .containsExactly(
              MaintainerScriptsTest.readScript("rpm/" + tag.name().toLowerCase(Locale.ROOT)));
    }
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
    scripts.add(data.get("usr/share/drover/lib/training.sh"));
    for (PackedFile script : scripts) {
      Path file = Files.writeString(folder.resolve("script"), script.text());
      Process shell =
          new ProcessBuilder("sh", "-n", file.toString()).redirectErrorStream(true).start();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, shell.waitFor(), output);
    }
  }
}
