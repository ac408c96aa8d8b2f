package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FactVocabularyTest {
  @Test
  void listsAJarThatAnotherThreadHasOpened(@TempDir Path folder) throws IOException {
    Path jar = folder.resolve("a model.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String entry : List.of("", "fact/Active.class", "Role.class", "package-info.class")) {
        out.putNextEntry(new JarEntry("dev/drover/model/" + entry));
      }
      out.putNextEntry(new JarEntry("dev/drover/cli/Drover.class"));
    }
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
        FileSystem other = FileSystems.newFileSystem(URI.create("jar:" + jar.toUri()), Map.of())) {
      assertEquals(Set.of("Active", "Role"), FactVocabulary.ofModel(loader).typeNames());
      assertNotNull(Files.readAllBytes(other.getPath("dev/drover/model/Role.class")));
    }
  }
}
