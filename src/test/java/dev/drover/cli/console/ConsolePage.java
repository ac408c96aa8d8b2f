package dev.drover.cli.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.drover.simulator.page.HeadlessBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Uses the console in Chromium. With {@code -Ddrover.screenshots=DIR}, tests save what they see.
 */
public final class ConsolePage implements AutoCloseable {
  private static final String SCREENSHOTS = System.getProperty("drover.screenshots", "");

  private static final int TIMEOUT_MS = Integer.getInteger("drover.timeout", 55_000);

  /** The size of a small laptop's window. */
  private static final int WIDTH = 1280;

  private static final int HEIGHT = 800;

  private final HeadlessBrowser browser;

  /** Starts a browser, or skips the test. */
  public ConsolePage(Path folder) throws IOException {
    Optional<Path> program = HeadlessBrowser.findProgram();
    assumeTrue(program.isPresent(), "no chromium on the path (Debian: apt-get install chromium)");
    browser = new HeadlessBrowser(program.orElseThrow(), folder.resolve("profile"));
    setScreen(WIDTH, HEIGHT, "light");
  }

  public static boolean takesScreenshots() {
    return !SCREENSHOTS.isEmpty();
  }

  public HeadlessBrowser browser() {
    return browser;
  }

  /** Waits until a visible element contains a text, and returns all its text. */
  public String waitFor(String selector, String text) throws IOException {
    return browser.evaluate(awaitElement(selector, text) + ".then((found) => found.innerText)");
  }

  /** Waits for an element with a text, and clicks it with the mouse. */
  public void click(String selector, String text) throws IOException {
    browser.clickElement(awaitEnabled(selector, text));
  }

  /** Clicks like {@link #click}, and runs a script while the mouse button is down. */
  void clickDuring(String script, String selector, String text) throws IOException {
    JsonNode point = browser.pressMouseOn(awaitEnabled(selector, text));
    browser.evaluate(script);
    browser.releaseMouse(point);
  }

  /** The console disables its operations while the status is stale, as on a busy machine. */
  private static String awaitEnabled(String selector, String text) {
    return awaitElement(":is(%s):not(:disabled)".formatted(selector), text);
  }

  /** Returns a script for the promise of a visible element that contains a text. */
  private static String awaitElement(String selector, String text) {
    return """
    new Promise((resolve, reject) => {
      const end = Date.now() + %d;
      const text = %s;
      const check = () => {
        const found = [...document.querySelectorAll(%s)].find((each) => each.checkVisibility() && each.innerText.includes(text));
        if (found) {
          resolve(found);
        } else if (Date.now() > end) {
          reject(new Error(`waited for ${text} in: ${document.body.innerText.slice(0, 4000)}`));
        } else {
          setTimeout(check, 25);
        }
      };
      check();
    })\
    """
        .formatted(TIMEOUT_MS, new TextNode(text), new TextNode(selector));
  }

  /** Returns how many elements lie wholly within the window, and are not covered by another one. */
  public int countInView(String selector) throws IOException {
    return Integer.parseInt(
        browser.evaluate(
            """
            [...document.querySelectorAll(%s)].filter((each) => {
              const {top, left, bottom, right} = each.getBoundingClientRect();
              return top >= 0 && left >= 0 && bottom <= innerHeight && right <= innerWidth
                && each.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
            }).length\
            """
                .formatted(new TextNode(selector))));
  }

  /** Waits for a field, and replaces its text by typing. */
  public void type(String selector, String text) throws IOException {
    browser.evaluate(
        awaitEnabled(selector, "") + ".then((field) => { field.focus(); field.select(); })");
    browser.call("Input.insertText", Map.of("text", text));
  }

  /** Saves the page in light and dark colours, and on a narrow screen. */
  public void screenshot(String name) throws IOException {
    if (takesScreenshots()) {
      save(name + "-narrow", 390, HEIGHT, "light");
      save(name + "-dark", WIDTH, HEIGHT, "dark");
      save(name + "-light", WIDTH, HEIGHT, "light");
    }
  }

  private void save(String name, int width, int height, String scheme) throws IOException {
    setScreen(width, height, scheme);
    browser.evaluate(
        "new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    String image = browser.call("Page.captureScreenshot", Map.of()).get("data").asText();
    Files.write(
        Files.createDirectories(Path.of(SCREENSHOTS)).resolve(name + ".png"),
        Base64.getDecoder().decode(image));
  }

  void setScreen(int width, int height, String scheme) throws IOException {
    browser.call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    browser.call(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  @Override
  public void close() throws IOException {
    browser.close();
  }
}
