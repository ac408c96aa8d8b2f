package dev.drover.executor.tools;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests invalid requests, and too many requests. */
class ToolRequestFolderTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;
  private final List<Map<String, String>> requests = new CopyOnWriteArrayList<>();
  private final List<Consumer<AgentToolResponse>> callbacks = new CopyOnWriteArrayList<>();
  private @Nullable ToolRequestFolder openFolder;

  @AfterEach
  void close() {
    if (openFolder != null) {
      openFolder.close();
    }
  }

  private void openRequestFolder() throws IOException {
    openFolder =
        new ToolRequestFolder(
            folder,
            (fields, responseFile) -> {
              requests.add(fields);
              callbacks.add(responseFile);
            });
  }

  /** Writes a request like a tool. */
  private Path writeRequest(String name, byte[] bytes) throws IOException {
    Path draftFile = Files.write(folder.resolve("new." + name), bytes);
    Files.createLink(folder.resolve(name + ".ask"), draftFile);
    return folder.resolve(name + ".answer");
  }

  private static String readResponse(Path responseFile) throws IOException {
    await().atMost(TIMEOUT).until(() -> Files.exists(responseFile));
    return Files.readString(responseFile);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "=x",
        "do=get\ndo=set",
        "verb=config-apply",
        "do=get\n\nname=x",
        "do=get\u0000",
        "do=get\nname=two words",
        "do=get\nname=",
        "do=get\nnode=\u00e9"
      })
  void rejectsInvalidRequest(String text) throws Exception {
    openRequestFolder();
    Path responseFile = writeRequest("aaaaaaaaaa", text.getBytes(StandardCharsets.UTF_8));
    String response = readResponse(responseFile);
    assertTrue(response.startsWith("65\n"), response);
    assertEquals(List.of(), requests);
  }

  @Test
  void rejectsRequestThatIsNoText() throws Exception {
    openRequestFolder();
    String response =
        readResponse(
            writeRequest("aaaaaaaaaa", new byte[] {'d', 'o', '=', (byte) 0xff, (byte) 0xfe}));
    assertEquals("65\ninvalid request: expected UTF-8 text without control characters\n", response);
  }

  @Test
  void rejectsTooLongRequest() throws Exception {
    openRequestFolder();
    byte[] bytes = ("do=set\nvalue=" + "x".repeat(20_000)).getBytes(StandardCharsets.UTF_8);
    assertEquals(
        "65\nthe request is longer than 16384 bytes\n",
        readResponse(writeRequest("aaaaaaaaaa", bytes)));
    assertEquals(List.of(), requests);
  }

  @Test
  void doesNotWriteResponseThroughLink(@TempDir Path otherFolder) throws Exception {
    Path otherFile = Files.writeString(otherFolder.resolve("file"), "unchanged");
    openRequestFolder();
    Files.createSymbolicLink(folder.resolve("aaaaaaaaaa.made"), otherFile);
    writeRequest("aaaaaaaaaa", "do=name".getBytes(StandardCharsets.UTF_8));
    await().atMost(TIMEOUT).until(() -> !callbacks.isEmpty());
    callbacks.get(0).accept(new AgentToolResponse(AgentToolResponse.OK, "a"));
    // Responses are written in order.
    readResponse(writeRequest("bbbbbbbbbb", new byte[0]));
    assertEquals("unchanged", Files.readString(otherFile));
  }

  @Test
  void ignoresOtherFiles(@TempDir Path otherFolder) throws Exception {
    Path secret = Files.writeString(otherFolder.resolve("secret"), "do=get\nname=x\n");
    openRequestFolder();
    Files.createSymbolicLink(folder.resolve("bbbbbbbbbb.ask"), secret);
    Files.createDirectory(folder.resolve("cccccccccc.ask"));
    Files.writeString(folder.resolve("..a..b..c..ask"), "do=get\nname=x\n");
    Path responseFile =
        writeRequest("dddddddddd", "do=get\nname=own\n".getBytes(StandardCharsets.UTF_8));
    await().atMost(TIMEOUT).until(() -> !requests.isEmpty());
    callbacks.get(0).accept(new AgentToolResponse(0, "1"));
    assertEquals("0\n1\n", readResponse(responseFile));
    assertEquals(List.of(Map.of("do", "get", "name", "own")), requests);
    assertTrue(Files.exists(secret), "the target of the link still exists");
    assertTrue(Files.notExists(folder.resolve("bbbbbbbbbb.ask")));
  }

  @Test
  void deletesOldRequestsAtStart() throws Exception {
    writeRequest("aaaaaaaaaa", "do=get\nname=old\n".getBytes(StandardCharsets.UTF_8));
    openRequestFolder();
    Path responseFile =
        writeRequest("bbbbbbbbbb", "do=get\nname=new\n".getBytes(StandardCharsets.UTF_8));
    await().atMost(TIMEOUT).until(() -> !requests.isEmpty());
    callbacks.get(0).accept(new AgentToolResponse(0, "1"));
    readResponse(responseFile);
    assertEquals(List.of(Map.of("do", "get", "name", "new")), requests);
    assertTrue(Files.notExists(folder.resolve("new.aaaaaaaaaa")));
  }

  @Test
  void rejectsTooManyOpenRequests() throws Exception {
    openRequestFolder();
    byte[] text = "do=get\nname=x\n".getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < 100; i++) {
      writeRequest("aaaaaaa%03d".formatted(i), text);
    }
    await().atMost(TIMEOUT).until(() -> requests.size() == 100);
    assertEquals(
        "69\n100 requests are already pending\n", readResponse(writeRequest("bbbbbbbbbb", text)));
    callbacks.get(0).accept(new AgentToolResponse(0, "1"));
    await().atMost(TIMEOUT).until(this::hasAnyResponse);
    writeRequest("cccccccccc", text);
    await().atMost(TIMEOUT).until(() -> requests.size() == 101);
  }

  /** Any of the first requests may be answered, because a folder has no order. */
  private boolean hasAnyResponse() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "aaaaaaa*.answer")) {
      return files.iterator().hasNext();
    }
  }

  @Test
  void writesNoResponseIfToolHasGivenUp() throws Exception {
    openRequestFolder();
    writeRequest("aaaaaaaaaa", "do=get\nname=x\n".getBytes(StandardCharsets.UTF_8));
    await().atMost(TIMEOUT).until(() -> !requests.isEmpty());
    Files.delete(folder.resolve("new.aaaaaaaaaa"));
    callbacks.get(0).accept(new AgentToolResponse(0, "1"));
    Path second = writeRequest("bbbbbbbbbb", "do=get\nname=y\n".getBytes(StandardCharsets.UTF_8));
    await().atMost(TIMEOUT).until(() -> requests.size() == 2);
    callbacks.get(1).accept(new AgentToolResponse(0, "2"));
    assertEquals("0\n2\n", readResponse(second));
    assertTrue(Files.notExists(folder.resolve("aaaaaaaaaa.answer")));
  }
}
