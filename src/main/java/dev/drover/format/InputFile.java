package dev.drover.format;

import dev.drover.format.CompressedInput.DamagedArchiveException;
import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An open file, pipe or standard input. Its content determines its format, whatever its name is.
 *
 * @param name the name for problems
 * @param content the content, unpacked if it was compressed
 * @param isXml whether the content is XML; otherwise it is text
 */
public record InputFile(String name, InputStream content, boolean isXml) implements AutoCloseable {
  /** The name that stands for standard input. */
  public static final String STANDARD_INPUT = "-";

  private static final Path STANDARD_INPUT_DEVICE = Path.of("/dev/stdin");

  /** The number of bytes that tell the format, enough for the mark of a tar archive. */
  private static final int BEGINNING = 512;

  private static final int TAR_MARK = 257;
  private static final String TAR_ARCHIVE = "a tar archive";

  private static final Pattern XML_START = Pattern.compile("\\s*+<");

  /**
   * Opens a file.
   *
   * @throws InputException if it is an archive
   */
  public static InputFile open(Path path) throws IOException, InputException {
    InputStream stream = openStream(path);
    try {
      BufferedInputStream content = CompressedInput.unpack(stream);
      content.mark(BEGINNING);
      byte[] beginning = content.readNBytes(BEGINNING);
      content.reset();
      String archive = archiveFormat(beginning);
      if (archive != null) {
        throw new InputException(
            path.toString(),
            new Prose(archive),
            "a cluster file, a scenario or a CIB",
            "unpack it, and specify the resulting directory instead");
      }
      return new InputFile(path.toString(), content, isXml(UnicodeText.decodeLeniently(beginning)));
    } catch (DamagedArchiveException damaged) {
      stream.close();
      throw damaged.describe(path.toString());
    } catch (IOException | InputException | RuntimeException failure) {
      stream.close();
      throw failure;
    }
  }

  /** Opens a file or pipe without a look at its content. */
  public static InputStream openStream(Path path) throws IOException {
    // Other streams ask for the position in a file, which pipes do not have.
    if (path.toString().equals(STANDARD_INPUT) || path.equals(STANDARD_INPUT_DEVICE)) {
      return new BufferedInputStream(new FileInputStream(FileDescriptor.in));
    }
    if (!Files.exists(path)) {
      throw new NoSuchFileException(path.toString());
    }
    if (!Files.isReadable(path)) {
      throw new AccessDeniedException(path.toString());
    }
    return new BufferedInputStream(new FileInputStream(path.toFile()));
  }

  /** Returns whether a content is a CIB, perhaps a compressed one, and closes the stream. */
  public static boolean isCib(InputStream input) throws IOException {
    String beginning = UnicodeText.decodeLeniently(readBeginning(input));
    return isXml(beginning) && beginning.contains("<cib");
  }

  /** Returns whether a file is a tar archive, perhaps a compressed one. */
  public static boolean isTarArchive(Path path) throws IOException {
    return TAR_ARCHIVE.equals(archiveFormat(readBeginning(openStream(path))));
  }

  /** Returns the beginning of a file's content; no bytes if it is damaged. */
  private static byte[] readBeginning(InputStream input) throws IOException {
    try (input;
        BufferedInputStream content = CompressedInput.unpack(input)) {
      return content.readNBytes(BEGINNING);
    } catch (DamagedArchiveException damaged) {
      return new byte[0];
    }
  }

  /** Returns whether a text is XML. A configuration in XML is a CIB. */
  public static boolean isXml(String text) {
    return XML_START.matcher(text).lookingAt();
  }

  private static @Nullable String archiveFormat(byte[] bytes) {
    String beginning = new String(bytes, StandardCharsets.ISO_8859_1);
    if (beginning.startsWith("ustar", TAR_MARK)) {
      return TAR_ARCHIVE;
    }
    if (beginning.startsWith("PK\u0003\u0004")) {
      return "a zip archive";
    }
    return beginning.startsWith("\u00fd7zXZ") ? "an xz archive" : null;
  }

  @Override
  public void close() throws IOException {
    content.close();
  }
}
