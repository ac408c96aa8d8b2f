package dev.drover.simulator.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens pages in headless Chromium. It speaks the DevTools protocol over pipes, so that no port is
 * open.
 */
public final class HeadlessBrowser implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** If a response takes longer, the browser is ended, and the reader gets an exception. */
  private static final int MAX_SECONDS = 60;

  private final Process process;
  private final OutputStream requests;
  private final InputStream responses;
  private final List<JsonNode> events = new ArrayList<>();
  private final String session;
  private int lastId;

  /** Starts the browser with an empty profile in a folder. */
  public HeadlessBrowser(Path program, Path profile) throws IOException {
    // The protocol uses the file descriptors 3 and 4.
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 3<&0 4>&1 </dev/null >&2", "sh"));
    command.add(program.toString());
    command.addAll(
        List.of(
            "--headless",
            "--remote-debugging-pipe",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--user-data-dir=" + profile));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    process =
        new ProcessBuilder(command)
            .redirectError(profile.resolveSibling("browser.log").toFile())
            .start();
    requests = process.getOutputStream();
    responses = new BufferedInputStream(process.getInputStream());
    String target =
        call("", "Target.createTarget", Map.of("url", "about:blank")).at("/targetId").asText();
    session =
        call("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .at("/sessionId")
            .asText();
    for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
      call(domain + ".enable", Map.of());
    }
  }

  /** Searches Chromium on the path. */
  public static Optional<Path> findProgram() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(folder -> Stream.of("chromium", "chromium-browser").map(Path.of(folder)::resolve))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Opens a page, and waits until its scripts and those of its frames have run.
   *
   * @return errors, and requests to anything but pages in the same folder
   */
  List<String> open(Path page) throws IOException {
    return open(page.toUri().toString(), page.resolveSibling("").toUri().toString());
  }

  /** Opens an address, and returns {@link #findProblems}. */
  public List<String> open(String address, String ownFolder) throws IOException {
    events.clear();
    call("Page.navigate", Map.of("url", address));
    while (events.stream().noneMatch(event -> isMethod(event, "Page.loadEventFired"))) {
      events.add(read());
    }
    return findProblems(ownFolder);
  }

  /** Returns the errors since the page was opened, and its requests to other folders. */
  public List<String> findProblems(String ownFolder) {
    return events.stream()
        .filter(event ->
            isMethod(event, "Runtime.exceptionThrown")
                || isMethod(event, "Log.entryAdded")
                || isMethod(event, "Network.requestWillBeSent")
                    && !event.at("/params/request/url").asText().startsWith(ownFolder))
        .map(JsonNode::toString)
        .toList();
  }

  private static boolean isMethod(JsonNode event, String method) {
    return event.path("method").asText().equals(method);
  }

  /** Returns the value of a JavaScript expression as text. */
  public String evaluate(String expression) throws IOException {
    JsonNode result =
        call(
            "Runtime.evaluate",
            Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
    if (result.has("exceptionDetails")) {
      throw new IOException(result.toString());
    }
    return result.at("/result/value").asText();
  }

  /** Clicks the middle of an element with the mouse. */
  void click(String selector) throws IOException {
    clickElement("document.querySelector(%s)".formatted(JSON.writeValueAsString(selector)));
  }

  /** Clicks the middle of the element that a JavaScript expression returns or promises. */
  public void clickElement(String expression) throws IOException {
    releaseMouse(pressMouseOn(expression));
  }

  /** Presses the mouse button in the middle of such an element, and returns that point. */
  public JsonNode pressMouseOn(String expression) throws IOException {
    JsonNode middle =
        JSON.readTree(
            evaluate(
                """
                (async () => {
                  const element = await %s;
                  element.scrollIntoView({block: 'center', inline: 'center'});
                  const box = element.getBoundingClientRect();
                  return JSON.stringify({x: box.x + box.width / 2, y: box.y + box.height / 2});
                })()\
                """
                    .formatted(expression)));
    sendMouseEvent("mousePressed", middle);
    return middle;
  }

  public void releaseMouse(JsonNode point) throws IOException {
    sendMouseEvent("mouseReleased", point);
  }

  private void sendMouseEvent(String type, JsonNode point) throws IOException {
    call(
        "Input.dispatchMouseEvent",
        Map.of(
            "type",
            type,
            "x",
            point.get("x"),
            "y",
            point.get("y"),
            "button",
            "left",
            "clickCount",
            1));
  }

  /** Presses a key such as {@code Tab} or {@code ArrowDown}. */
  public void press(String key) throws IOException {
    int code =
        Map.of(
                "Escape",
                27,
                "Tab",
                9,
                "Enter",
                13,
                "ArrowLeft",
                37,
                "ArrowUp",
                38,
                "ArrowRight",
                39)
            .getOrDefault(key, 40);
    for (String type : List.of("rawKeyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", key, "code", key, "windowsVirtualKeyCode", code));
    }
  }

  /** Calls a method for the page. */
  public JsonNode call(String method, Map<String, Object> parameters) throws IOException {
    return call(session, method, parameters);
  }

  private JsonNode call(String inSession, String method, Map<String, Object> parameters)
      throws IOException {
    ObjectNode request = JSON.createObjectNode().put("id", ++lastId).put("method", method);
    request.set("params", JSON.valueToTree(parameters));
    if (!inSession.isEmpty()) {
      request.put("sessionId", inSession);
    }
    requests.write(request.toString().getBytes(StandardCharsets.UTF_8));
    requests.write(0);
    requests.flush();
    while (true) {
      JsonNode message = read();
      if (message.path("id").asInt() == lastId) {
        if (message.has("error")) {
          throw new IOException(method + ": " + message.get("error"));
        }
        return message.get("result");
      }
      events.add(message);
    }
  }

  private JsonNode read() throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    CompletableFuture<Void> timer = new CompletableFuture<>();
    timer.orTimeout(MAX_SECONDS, TimeUnit.SECONDS).exceptionally(late -> end());
    for (int next = responses.read(); next != 0; next = responses.read()) {
      if (next < 0) {
        throw new EOFException("Chromium has ended, see browser.log");
      }
      message.write(next);
    }
    timer.complete(null);
    return JSON.readTree(message.toByteArray());
  }

  private @Nullable Void end() {
    process.destroyForcibly();
    return null;
  }

  @Override
  public void close() throws IOException {
    try {
      call("", "Browser.close", Map.of());
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
