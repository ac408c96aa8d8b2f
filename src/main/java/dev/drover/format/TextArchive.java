package dev.drover.format;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/** Writes and reads texts by path as a {@code .tar.gz} file that only its owner may read. */
public final class TextArchive {
  private static final int OWNER_ONLY = 0600;
  private static final int MAX_ENTRIES = 2000;
  private static final int MAX_BYTES = 64 << 20;

  private TextArchive() {}

  /**
   * Creates an archive, completely or not at all.
   *
   * @param folder the directory in the archive that contains all files
   * @throws FileAlreadyExistsException if the file exists; it is not changed
   */
  public static void write(Path file, String folder, Map<String, String> texts, Instant time)
      throws IOException {
    OutputStream out = create(file);
    boolean isComplete = false;
    try {
      try (TarArchiveOutputStream tar =
          new TarArchiveOutputStream(
              new GzipCompressorOutputStream(new BufferedOutputStream(out)), "UTF-8")) {
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        for (Map.Entry<String, String> text : texts.entrySet()) {
          byte[] bytes = text.getValue().getBytes(StandardCharsets.UTF_8);
          TarArchiveEntry entry = new TarArchiveEntry(folder + "/" + text.getKey());
          entry.setSize(bytes.length);
          entry.setMode(OWNER_ONLY);
          entry.setModTime(time.toEpochMilli());
          tar.putArchiveEntry(entry);
          tar.write(bytes);
          tar.closeArchiveEntry();
        }
      }
      isComplete = true;
    } finally {
      out.close();
      if (!isComplete) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static OutputStream create(Path file) throws IOException {
    return Channels.newOutputStream(
        Files.newByteChannel(
            file,
            EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
  }

  /**
   * Reads an archive.
   *
   * @return the texts by path, without the directory that contains them
   * @throws InputException if the file is not such an archive, or too large
   */
  public static Map<String, String> read(Path file) throws IOException, InputException {
    Map<String, String> texts = new LinkedHashMap<>();
    int remaining = MAX_BYTES;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      InputStream content = openCompressed(file, in);
      TarArchiveInputStream tar = new TarArchiveInputStream(content, "UTF-8");
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (!entry.isFile()) {
          continue;
        }
        if (texts.size() == MAX_ENTRIES || entry.getSize() > remaining) {
          throw problem(file, "a larger archive", "at most 2000 files and 64 MB in an archive");
        }
        byte[] bytes = tar.readNBytes((int) entry.getSize());
        remaining -= bytes.length;
        texts.put(
            entry.getName().replaceFirst("^(\\./)?[^/]*/", ""),
            new String(bytes, StandardCharsets.UTF_8));
      }
      // The checksum follows the padding of the last file, and is verified when it is read.
      content.readNBytes(remaining);
    } catch (NoSuchFileException missing) {
      throw missing;
    } catch (EOFException truncated) {
      throw problem(file, "a truncated file", "an undamaged `.tar.gz` archive");
    } catch (IOException damaged) {
      throw problem(
          file,
          Objects.requireNonNullElse(damaged.getMessage(), "damaged data"),
          "an undamaged `.tar.gz` archive");
    }
    return texts;
  }

  private static InputStream openCompressed(Path file, InputStream in)
      throws IOException, InputException {
    try {
      return new GzipCompressorInputStream(in);
    } catch (EOFException truncated) {
      throw truncated;
    } catch (IOException other) {
      throw problem(file, "another format", "a `.tar.gz` archive");
    }
  }

  private static InputException problem(Path file, String found, String expected) {
    return new InputException(file.toString(), new Prose(found), expected);
  }
}
