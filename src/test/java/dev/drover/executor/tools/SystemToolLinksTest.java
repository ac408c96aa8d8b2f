package dev.drover.executor.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.format.DaemonThreads;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links the tools into a directory that stands for {@code /usr/sbin}. */
class SystemToolLinksTest {
  @TempDir Path folder;
  private Path sbin;
  private AgentTools tools;

  @BeforeEach
  void createFolders() throws Exception {
    sbin = Files.createDirectory(folder.resolve("sbin"));
    tools = new AgentTools(folder.resolve("data"));
  }

  private SystemToolLinks link() {
    return new SystemToolLinks(sbin, tools.programFolder(), DaemonThreads.scheduler("links"));
  }

  private List<String> files() throws Exception {
    try (Stream<Path> files = Files.list(sbin)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void linkedToolReachesTheDaemon() throws Exception {
    try (AutoCloseable unused =
            tools.serve(
                (request, respond) -> respond.accept(new AgentToolResponse(0, request.get("do"))),
                warning -> {});
        SystemToolLinks unusedLinks = link()) {
      Process tool = new ProcessBuilder(sbin.resolve("crm_node").toString(), "-q").start();
      assertEquals(
          "quorum\n", new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
      assertThat(SystemToolLinks.findMissing(sbin, tools.programFolder())).isEmpty();
      assertThat(files()).doesNotContain("pacemakerd", "stonith_admin");
    }
    assertThat(files()).isEmpty();
  }

  @Test
  void filesOfPacemakerAreNeverChanged() throws Exception {
    Path earlier = Files.writeString(sbin.resolve("crm_mon"), "installed earlier");
    Path foreignLink = Files.createSymbolicLink(sbin.resolve("crm_master"), Path.of("missing"));
    Path later = sbin.resolve("crm_node");
    try (SystemToolLinks unused = link()) {
      Files.delete(later);
      Files.writeString(later, "installed later");
      assertThat(SystemToolLinks.findMissing(sbin, tools.programFolder()))
          .containsExactlyInAnyOrder(earlier, foreignLink, later);
    }
    assertEquals(List.of("crm_master", "crm_mon", "crm_node"), files());
    assertEquals("installed earlier", Files.readString(earlier));
    assertEquals("installed later", Files.readString(later));
  }

  @Test
  void linkOfKilledDaemonIsReplaced() throws Exception {
    Files.createSymbolicLink(sbin.resolve("crm_mon"), Path.of("/gone/agents/bin/drover-tool"));
    try (SystemToolLinks unused = link()) {
      assertThat(SystemToolLinks.findMissing(sbin, tools.programFolder())).isEmpty();
    }
  }
}
