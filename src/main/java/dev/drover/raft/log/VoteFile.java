package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in which Ratis keeps a member's term and vote.
 *
 * <p>On a full disk, Ratis replaces it by an empty file. So its last complete version has a second
 * name, which needs no space.
 */
public final class VoteFile {
  private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d{1,18})\n");
  private static final Pattern VOTE = Pattern.compile("(?m)^votedFor=[^\\x00\n]*\n");

  static final String KEPT_NAME = "kept-vote";

  /** No member can have this name. */
  private static final String UNKNOWN_CANDIDATE = "(unknown)";

  private final RatisLogFiles log;

  public VoteFile(RatisLogFiles log) {
    this.log = log;
  }

  Path path() {
    return log.currentFolder().resolve("raft-meta");
  }

  /** Reads the term; empty if the file is missing or incomplete. */
  public Optional<Long> readTerm() throws IOException {
    return readTerm(path());
  }

  private static Optional<Long> readTerm(Path file) throws IOException {
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      Matcher term = TERM.matcher(text);
      return term.find() && VOTE.matcher(text).find()
          ? Optional.of(Long.parseLong(term.group(1)))
          : Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Keeps the present version before others rely on it. The caller syncs the directory. */
  public void keep() throws IOException {
    Path kept = path().resolveSibling(KEPT_NAME);
    if (!Files.exists(path()) || (Files.exists(kept) && Files.isSameFile(path(), kept))) {
      return;
    }
    // Ratis calls from several threads, and an older version must not overtake a later one.
    synchronized (VoteFile.class) {
      Path link = log.groupFolder().resolve(KEPT_NAME + ".new");
      Files.deleteIfExists(link);
      Files.createLink(link, path());
      if (readTerm(link).isPresent()) {
        Files.move(link, kept, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /** Reads the term, or that of the last complete version. */
  public Optional<Long> readLastStoredTerm() throws IOException {
    Optional<Long> term = readTerm();
    return term.isPresent() ? term : readTerm(path().resolveSibling(KEPT_NAME));
  }

  /**
   * Undoes a write that has failed. A member that has entries of a later term gets that term, and
   * cannot vote in it.
   */
  public void undoFailedWrite() throws IOException {
    Path kept = path().resolveSibling(KEPT_NAME);
    Optional<Long> keptTerm = readTerm(kept);
    if (keptTerm.isEmpty() || !Files.exists(path()) || Files.size(path()) > 0) {
      return;
    }
    long entryTerm = log.lastEntryTerm();
    if (keptTerm.get() >= entryTerm) {
      DurableFiles.replace(kept, path());
    } else {
      write(entryTerm, UNKNOWN_CANDIDATE);
    }
  }

  /** Takes the term and vote of another copy of the same log, if they are readable and later. */
  public void adoptIfLater(VoteFile other) throws IOException {
    for (Path file : List.of(other.path(), other.path().resolveSibling(KEPT_NAME))) {
      if (readTerm(file).orElse(-1L) > readTerm().orElse(-1L)) {
        write(Files.readAllBytes(file));
      }
    }
  }

  /** Stores a term in which the member has not voted. */
  void writeTerm(long term) throws IOException {
    write(term, "");
  }

  private void write(long term, String candidate) throws IOException {
    write(("term=" + term + "\nvotedFor=" + candidate + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private void write(byte[] content) throws IOException {
    // Ratis takes a group with a vote for complete, and reports a missing directory as an error.
    Files.createDirectories(log.snapshotFolder());
    Files.createDirectories(log.currentFolder());
    DurableFiles.write(path(), content);
    DurableFiles.syncFolder(log.groupFolder());
  }
}
