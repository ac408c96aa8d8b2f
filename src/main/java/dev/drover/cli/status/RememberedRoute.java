package dev.drover.cli.status;

import dev.drover.client.LocalRoute;
import dev.drover.protocol.socket.CommandSocket;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The route to the daemon of this machine, as an earlier {@code status} has derived it from the
 * site files. It saves the time for parsing YAML and JSON.
 *
 * @param sources the files from which it was derived, beginning with the selected site file
 * @param contents their {@link FileContents} at that time
 * @param data the encoded data of a response that has required nothing but printing its text
 */
record RememberedRoute(List<String> sources, String contents, LocalRoute route, String data) {
  /** Another version of the file, or of the rules for site files, has another header. */
  private static final String HEADER =
      "drover route 1, " + RememberedRoute.class.getPackage().getImplementationVersion();

  private static final int MAX_BYTES = 16 << 20;

  /** The positions of the texts in the file. The sources follow. */
  private static final int SOCKET = 1;

  private static final int CERTIFICATE = 2;
  private static final int KEY = 3;
  private static final int DATA = 4;
  private static final int CONTENTS = 5;
  private static final int SOURCES = 6;

  /**
   * Reads the route for a site file.
   *
   * @return null unless the site files would lead to the same route now
   */
  static @Nullable RememberedRoute read(Path file, Path site) {
    try {
      List<String> texts = decode(FileContents.read(file.toFile(), MAX_BYTES));
      if (texts.size() <= SOURCES
          || !texts.get(0).equals(HEADER)
          || !texts.get(SOURCES).equals(site.toAbsolutePath().toString())) {
        return null;
      }
      RememberedRoute found =
          new RememberedRoute(
              texts.subList(SOURCES, texts.size()),
              texts.get(CONTENTS),
              new LocalRoute(
                  CommandSocket.at(Path.of(texts.get(SOCKET))),
                  Path.of(texts.get(CERTIFICATE)),
                  Path.of(texts.get(KEY))),
              texts.get(DATA));
      return found.isCurrent() && found.route.hasCredentials() ? found : null;
    } catch (IOException | InvalidPathException missingOrDamaged) {
      return null;
    }
  }

  private boolean isCurrent() throws IOException {
    return FileContents.describe(sources).equals(contents);
  }

  /** Replaces the file, unless a source has changed meanwhile. Only its owner can read it. */
  void tryToWrite(Path file) {
    try {
      if (!isCurrent()) {
        return;
      }
      Path temporary = Files.createTempFile(file.resolveSibling(""), "route", ".part");
      try {
        Files.move(Files.write(temporary, encode()), file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException notWritable) {
      // The next command reads the site files again.
    }
  }

  private byte[] encode() throws IOException {
    List<String> texts =
        new ArrayList<>(
            List.of(
                HEADER,
                route.socket().file().toString(),
                route.certificate().toString(),
                route.key().toString(),
                data,
                contents));
    texts.addAll(sources);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (String text : texts) {
      byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
      out.writeInt(encoded.length);
      out.write(encoded);
    }
    return bytes.toByteArray();
  }

  private static List<String> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<String> texts = new ArrayList<>();
    while (in.available() > 0) {
      int length = in.readInt();
      if (length < 0 || length > in.available()) {
        throw new IOException("the file is damaged");
      }
      texts.add(new String(in.readNBytes(length), StandardCharsets.UTF_8));
    }
    return texts;
  }
}
