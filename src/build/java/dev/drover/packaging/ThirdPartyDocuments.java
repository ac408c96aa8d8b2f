package dev.drover.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes the third-party notices and the CycloneDX SBOM for the jars on its class path. It reads
 * the jars, because Maven's dependency tree omits the libraries that are embedded in them.
 *
 * <p>The arguments are the folder {@code packaging/third-party}, the output folder, and Drover's
 * version.
 */
final class ThirdPartyDocuments {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern NOTICE_FILE =
      Pattern.compile("(?!.*\\.class$).*(LICENSE|NOTICE)[^/]*");
  private static final Pattern DEPENDENCY = Pattern.compile("([\\w.-]+):([\\w.-]+):jar:(\\S+)");

  private record Artifact(String group, String name, String version) {
    String url() {
      return "pkg:maven/" + group + "/" + name + "@" + version;
    }
  }

  private record Library(Path jar, Artifact artifact, Set<Artifact> embedded, List<String> texts) {}

  private final Path folder;
  private final JsonNode groups;

  private ThirdPartyDocuments(Path folder) throws IOException {
    this.folder = folder;
    groups = JSON.valueToTree(new Yaml().load(Files.readString(folder.resolve("libraries.yaml"))));
  }

  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    ThirdPartyDocuments documents = new ThirdPartyDocuments(Path.of(arguments[0]));
    List<Library> libraries = new ArrayList<>();
    try {
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
        if (entry.endsWith(".jar")) {
          libraries.add(documents.read(Path.of(entry)));
        }
      }
    } catch (MissingNoticeException e) {
      System.err.println("error: " + e.getMessage());
      System.err.println("hint: add it to " + documents.folder.resolve("libraries.yaml"));
      System.exit(1);
    }
    libraries.sort(Comparator.comparing(library -> library.artifact().url()));
    Files.writeString(Path.of(arguments[1], "THIRD-PARTY-NOTICES"), formatNotices(libraries));
    Files.writeString(
        Path.of(arguments[1], "drover.cdx.json"),
        documents.createSbom(libraries, arguments[2]).toPrettyString() + "\n");
  }

  private Library read(Path jar) throws IOException, MissingNoticeException {
    Artifact artifact = identify(jar);
    Set<Artifact> embedded = new TreeSet<>(Comparator.comparing(Artifact::url));
    List<String> texts = readAddedTexts(artifact);
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (NOTICE_FILE.matcher(entry.getName()).matches()) {
          texts.add(readText(zip, entry));
        } else if (entry.getName().endsWith("/pom.properties")) {
          Properties pom = new Properties();
          pom.load(zip.getInputStream(entry));
          embedded.add(
              new Artifact(
                  pom.getProperty("groupId"),
                  pom.getProperty("artifactId"),
                  pom.getProperty("version")));
        } else if (entry.getName().equals("META-INF/DEPENDENCIES")) {
          DEPENDENCY
              .matcher(readText(zip, entry))
              .results()
              .map(match -> new Artifact(match.group(1), match.group(2), match.group(3)))
              .filter(each -> setting(each, "inside").equals(artifact.name()))
              .forEach(embedded::add);
        }
      }
    }
    if (texts.isEmpty()) {
      throw new MissingNoticeException("`" + jar.getFileName() + "` has no licence text");
    }
    embedded.remove(artifact);
    for (Artifact each : embedded) {
      texts.addAll(readAddedTexts(each));
    }
    return new Library(jar, artifact, embedded, texts);
  }

  /** Reads the coordinates from a path in a Maven repository: GROUP/NAME/VERSION/FILE. */
  private Artifact identify(Path jar) throws MissingNoticeException {
    Path version = requireNonNull(jar.getParent());
    Path name = requireNonNull(version.getParent());
    Path groupFolder = requireNonNull(name.getParent());
    String group =
        groups
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(each -> groupFolder.endsWith(each.replace('.', '/')))
            .findFirst()
            .orElseThrow(() -> new MissingNoticeException("`" + jar + "` has no licence"));
    return new Artifact(group, name.getFileName().toString(), version.getFileName().toString());
  }

  private List<String> readAddedTexts(Artifact artifact)
      throws IOException, MissingNoticeException {
    if (setting(artifact, "license").isEmpty()) {
      throw new MissingNoticeException("`" + artifact.url() + "` has no licence");
    }
    List<String> texts = new ArrayList<>();
    if (!setting(artifact, "text").isEmpty()) {
      texts.add(Files.readString(folder.resolve(setting(artifact, "text"))));
    }
    if (setting(artifact, "license").contains("Apache-2.0")) {
      texts.add(Files.readString(folder.resolve("../../LICENSE")));
    }
    return texts;
  }

  private String setting(Artifact artifact, String name) {
    return groups.path(artifact.group()).path(name).asText();
  }

  private static String readText(ZipFile zip, ZipEntry entry) throws IOException {
    return new String(zip.getInputStream(entry).readAllBytes(), UTF_8).replace("\r\n", "\n");
  }

  /** Prints each distinct text once, below the jars to which it applies. */
  private static String formatNotices(List<Library> libraries) {
    Map<String, Set<String>> jarsByText = new LinkedHashMap<>();
    for (Library library : libraries) {
      for (String text : library.texts()) {
        jarsByText
            .computeIfAbsent(text.strip(), key -> new LinkedHashSet<>())
            .add("lib/" + library.jar().getFileName());
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add("Drover includes unchanged copies of these libraries. Each text applies to the jars");
    lines.add("above it, or to a part of them. drover.cdx.json names the licence of each library.");
    jarsByText.forEach((text, jars) ->
        lines.addAll(List.of("", "=".repeat(100), String.join("\n", jars), "", text)));
    return String.join("\n", lines) + "\n";
  }

  /** Omits the time and the serial number, so that the same sources give the same file. */
  private ObjectNode createSbom(List<Library> libraries, String version)
      throws IOException, NoSuchAlgorithmException {
    ObjectNode sbom = JSON.createObjectNode();
    sbom.put("bomFormat", "CycloneDX").put("specVersion", "1.5").put("version", 1);
    Artifact drover = new Artifact("dev.drover", "drover", version);
    sbom.putObject("metadata").set("component", describe(drover, "application", "Apache-2.0"));

    Map<Artifact, ObjectNode> components = new LinkedHashMap<>();
    ArrayNode dependencies = JSON.createArrayNode();
    ArrayNode shipped = dependencies.addObject().put("ref", drover.url()).putArray("dependsOn");
    for (Library library : libraries) {
      String url = library.artifact().url();
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(library.jar()));
      shipped.add(url);
      components
          .computeIfAbsent(library.artifact(), this::describeLibrary)
          .withArray("hashes")
          .addObject()
          .put("alg", "SHA-256")
          .put("content", HexFormat.of().formatHex(hash));
      if (!library.embedded().isEmpty()) {
        ArrayNode embedded = dependencies.addObject().put("ref", url).putArray("dependsOn");
        for (Artifact each : library.embedded()) {
          embedded.add(each.url());
          components.computeIfAbsent(each, this::describeLibrary);
        }
      }
    }
    sbom.putArray("components").addAll(components.values());
    return sbom.set("dependencies", dependencies);
  }

  private ObjectNode describeLibrary(Artifact artifact) {
    return describe(artifact, "library", setting(artifact, "license"));
  }

  private static ObjectNode describe(Artifact artifact, String type, String license) {
    ObjectNode component =
        JSON.createObjectNode()
            .put("type", type)
            .put("bom-ref", artifact.url())
            .put("group", artifact.group())
            .put("name", artifact.name())
            .put("version", artifact.version())
            .put("purl", artifact.url());
    component.putArray("licenses").addObject().put("expression", license);
    return component;
  }

  private static final class MissingNoticeException extends Exception {
    MissingNoticeException(String message) {
      super(message);
    }
  }
}
