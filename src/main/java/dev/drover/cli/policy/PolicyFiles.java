package dev.drover.cli.policy;

import dev.drover.format.DurableFiles;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and rewrites the rule files and the manifest in a user's directory. */
final class PolicyFiles {
  /** Drover reads no file with this suffix. */
  private static final String ORIGINAL = ".orig";

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private PolicyFiles() {}

  /** Reads the files exactly as they are, with their line breaks. */
  static StoredRules read(Path folder) throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (String name : RuleFolder.readFiles(folder).textsByName().keySet()) {
      files.put(name, Files.readString(folder.resolve(name)));
    }
    PolicyManifest.read(folder.resolve(PolicyManifest.FILE_NAME))
        .ifPresent(manifest -> files.put(PolicyManifest.FILE_NAME, manifest.text()));
    return StoredRules.ofFiles(files);
  }

  /** Writes the files that differ, and returns the copies that it has kept of their originals. */
  static List<Path> rewrite(Path folder, StoredRules before, StoredRules after) throws IOException {
    Map<String, String> originals = before.toFiles();
    Map<String, String> changed = after.toFiles();
    changed.entrySet().removeAll(originals.entrySet());
    // No file changes before all originals are safe, and all added files exist.
    List<Path> copies = new ArrayList<>();
    List<Path> added = new ArrayList<>();
    try {
      for (Map.Entry<String, String> text : changed.entrySet()) {
        Path file = folder.resolve(text.getKey());
        if (originals.containsKey(text.getKey())) {
          copies.add(Files.copy(file, unusedName(file), StandardCopyOption.COPY_ATTRIBUTES));
        } else {
          Files.createDirectories(file.resolveSibling(""));
          added.add(Files.writeString(file, text.getValue(), StandardOpenOption.CREATE_NEW));
        }
      }
    } catch (IOException failure) {
      for (Path created : Stream.concat(copies.stream(), added.stream()).toList()) {
        Files.delete(created);
      }
      throw failure;
    }
    changed.keySet().retainAll(originals.keySet());
    for (Map.Entry<String, String> text : changed.entrySet()) {
      DurableFiles.replaceContent(
          folder.resolve(text.getKey()), text.getValue().getBytes(StandardCharsets.UTF_8));
    }
    return copies;
  }

  /** Replaces the text of a file, which keeps its byte order mark. */
  static void replaceText(Path file, String text) throws IOException {
    String old = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    String start = old.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
    DurableFiles.replaceContent(file, (start + text).getBytes(StandardCharsets.UTF_8));
  }

  private static Path unusedName(Path file) {
    Path copy = file.resolveSibling(file.getFileName() + ORIGINAL);
    for (int number = 2; Files.exists(copy, LinkOption.NOFOLLOW_LINKS); number++) {
      copy = file.resolveSibling(file.getFileName() + "." + number + ORIGINAL);
    }
    return copy;
  }
}
