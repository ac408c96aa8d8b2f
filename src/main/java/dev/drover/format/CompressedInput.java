package dev.drover.format;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/** Unpacks input that is compressed with gzip or bzip2. */
public final class CompressedInput {
  private CompressedInput() {}

  /**
   * Returns the content of a stream, whether it is compressed or not. If it is damaged, reading
   * causes a {@link DamagedArchiveException}.
   */
  public static BufferedInputStream unpack(InputStream input) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(input);
    buffered.mark(3);
    byte[] magic = buffered.readNBytes(3);
    buffered.reset();
    if (magic.length == 3 && magic[0] == 'B' && magic[1] == 'Z' && magic[2] == 'h') {
      return new BufferedInputStream(
          CheckedStream.open("bzip2", () -> new BZip2CompressorInputStream(buffered, true)));
    }
    if (magic.length >= 2 && magic[0] == 0x1f && magic[1] == (byte) 0x8b) {
      return new BufferedInputStream(
          CheckedStream.open("gzip", () -> new GZIPInputStream(buffered)));
    }
    return buffered;
  }

  /**
   * Reports compressed input that cannot be unpacked, in contrast to a disk or pipe that cannot be
   * read.
   */
  public static final class DamagedArchiveException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String format;

    private DamagedArchiveException(String format, IOException cause) {
      super("damaged " + format + " data", cause);
      this.format = format;
    }

    /**
     * Describes the damage for users.
     *
     * @param source the name of the input, as the user gave it
     */
    public InputException describe(String source) {
      return new InputException(
          source, new Prose("damaged " + format + " data"), "a complete " + format + " file");
    }
  }

  /** Reports every error as a damaged archive. */
  private static final class CheckedStream extends FilterInputStream {
    private final String format;

    /** Opens a stream that unpacks its input. */
    interface StreamOpener {
      InputStream open() throws IOException;
    }

    private CheckedStream(String format, InputStream unpackedStream) {
      super(unpackedStream);
      this.format = format;
    }

    static InputStream open(String format, StreamOpener opener) throws DamagedArchiveException {
      try {
        return new CheckedStream(format, opener.open());
      } catch (IOException damaged) {
        throw new DamagedArchiveException(format, damaged);
      }
    }

    @Override
    public int read() throws IOException {
      try {
        return super.read();
      } catch (IOException damaged) {
        throw new DamagedArchiveException(format, damaged);
      }
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        return super.read(bytes, offset, length);
      } catch (IOException damaged) {
        throw new DamagedArchiveException(format, damaged);
      }
    }
  }
}
