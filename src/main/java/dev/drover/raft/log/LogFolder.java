package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import dev.drover.raft.LogPosition;
import dev.drover.raft.RaftMember;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's log directory. The file {@code lineage} states which log it holds. The directory
 * {@code log} contains one Raft group with the id of that log. The directory {@code previous} has
 * the same layout, and holds a dropped log until its replacement is complete.
 */
public final class LogFolder {
  private static final String WITNESS = "witness";
  private static final String VOTER = "voter";

  /** Far more than the members of a cluster need. */
  private static final long MAX_BYTES = 64 * 1024;

  private static final Pattern GROUP_NAME =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private final Path folder;

  public LogFolder(Path folder) {
    this.folder = folder;
  }

  public Path folder() {
    return folder;
  }

  /**
   * Where a log comes from, as the file {@code lineage} states it.
   *
   * @param initialMembers members that created this log; empty if this member joined later
   * @param copiedFrom group whose log must still be copied, or null if that is done
   */
  public record LogOrigin(
      LogIdentity logIdentity, List<RaftMember> initialMembers, @Nullable UUID copiedFrom) {
    /** Returns the group that has the entries of this log at present. */
    public UUID storedGroup() {
      return copiedFrom == null ? logIdentity.id() : copiedFrom;
    }
  }

  Path originFile() {
    return folder.resolve("lineage");
  }

  /** Exists if the log is no longer valid, but has not been moved away yet. */
  private Path droppedMarker() {
    return folder.resolve("dropped");
  }

  /** Returns the directory in which Ratis keeps its groups. */
  public Path groupsFolder() {
    return folder.resolve("log");
  }

  public Path groupFolder(UUID groupId) {
    return groupsFolder().resolve(groupId.toString());
  }

  /**
   * Contains the {@link PeerContactSinceBoot}, and the boot id of this machine at that time. It is
   * deleted together with its log.
   */
  private Path contactFile(UUID groupId) {
    return groupFolder(groupId).resolve("contact");
  }

  /** Writes the contact of two members. */
  public void writeContact(PeerContactSinceBoot contact, UUID groupId, String bootId)
      throws IOException {
    DurableFiles.write(
        contactFile(groupId),
        (contact.storedName() + " " + bootId).getBytes(StandardCharsets.UTF_8));
  }

  /** Reads the contact of two members, which counts only if this machine was not booted since. */
  public PeerContactSinceBoot readContact(UUID groupId, String bootId) throws IOException {
    Path file = contactFile(groupId);
    if (!bootId.isEmpty() && Files.exists(file) && Files.size(file) <= MAX_BYTES) {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      for (PeerContactSinceBoot each : PeerContactSinceBoot.values()) {
        if (text.equals(each.storedName() + " " + bootId)) {
          return each;
        }
      }
    }
    boolean hasContinued =
        !bootId.isEmpty()
            && Files.exists(survivorFile())
            && Files.size(survivorFile()) <= MAX_BYTES
            && Files.readString(survivorFile(), StandardCharsets.ISO_8859_1)
                .equals(groupId + " " + bootId);
    return hasContinued ? PeerContactSinceBoot.ESTABLISHED : PeerContactSinceBoot.NONE;
  }

  /** Writes that this member is about to continue alone with a log, which counts as contact. */
  public void writeSurvivor(UUID groupId, String bootId) throws IOException {
    DurableFiles.write(survivorFile(), (groupId + " " + bootId).getBytes(StandardCharsets.UTF_8));
  }

  private Path survivorFile() {
    return folder.resolve("survivor");
  }

  /**
   * Reads whether this member had contact with the other one of two since its machine was booted.
   * If so, the other one has not continued alone, because that requires that this machine was
   * powered off.
   *
   * @param bootId changes with each boot of this machine; empty if it is unknown
   */
  public PeerContactSinceBoot readContact(String bootId) throws IOException {
    Optional<LogIdentity> identity = readIdentity();
    return identity.isPresent()
        ? readContact(identity.get().id(), bootId)
        : PeerContactSinceBoot.NONE;
  }

  /** Reads the identity of the log, which may be open; empty if the member has no log. */
  public Optional<LogIdentity> readIdentity() throws IOException {
    return readOrigin().map(LogOrigin::logIdentity);
  }

  public Optional<LogOrigin> readOrigin() throws IOException {
    return isDropped() ? Optional.empty() : readStoredOrigin();
  }

  /** Reads the origin even if the log was dropped. */
  public Optional<LogOrigin> readStoredOrigin() throws IOException {
    try {
      if (Files.size(originFile()) > MAX_BYTES) {
        throw new DamagedLogException(originFile(), MAX_BYTES, "expected the end of the file");
      }
      return Optional.of(parseOrigin(Files.readString(originFile())));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException | CharacterCodingException e) {
      throw new DamagedLogException(originFile(), 0, String.valueOf(e.getMessage()));
    }
  }

  /** Writes the origin, and creates the directories. */
  public void writeOrigin(LogOrigin origin) throws IOException {
    Files.createDirectories(groupsFolder());
    DurableFiles.write(originFile(), formatOrigin(origin).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Deletes the log, which must not be open. Entries that only this member has are lost. The origin
   * goes first, because a member with an origin would vote as if it still had its log.
   */
  public void delete() throws IOException {
    if (Files.exists(folder)) {
      DurableFiles.delete(originFile());
      DurableFiles.delete(groupsFolder());
      DurableFiles.delete(survivorFile());
      DurableFiles.delete(catchingUpMarker());
      DurableFiles.delete(droppedMarker());
    }
  }

  private Path catchingUpMarker() {
    return folder.resolve("catching-up");
  }

  /** Stores whether a joined log may still end before the present. */
  public void setCatchingUp(boolean isCatchingUp) throws IOException {
    if (isCatchingUp) {
      Files.createDirectories(folder);
      writeCatchUpTarget(LogPosition.UNKNOWN);
    } else {
      DurableFiles.delete(catchingUpMarker());
    }
  }

  /** Stores how far the leader had committed when the transfer of the log began. */
  public void writeCatchUpTarget(LogPosition target) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    DurableFiles.write(
        catchingUpMarker(), bytes.putLong(target.term()).putLong(target.index()).array());
  }

  /** Reads that position. An empty marker demands nothing. */
  public LogPosition readCatchUpTarget() throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(catchingUpMarker()));
    return bytes.remaining() < 2 * Long.BYTES
        ? new LogPosition(0, 0)
        : new LogPosition(bytes.getLong(), bytes.getLong());
  }

  public boolean isCatchingUp() {
    return Files.exists(catchingUpMarker());
  }

  /** Marks the log as invalid. It may still be open, and is moved away later. */
  public void markDropped() throws IOException {
    DurableFiles.write(droppedMarker(), new byte[0]);
  }

  /** Makes the log valid again. */
  public void unmarkDropped() throws IOException {
    DurableFiles.delete(droppedMarker());
  }

  public boolean isDropped() {
    return Files.exists(droppedMarker());
  }

  /** Returns the directory of the log that this member had before it joined again. */
  public LogFolder previous() {
    return new LogFolder(folder.resolve("previous"));
  }

  /** Checks whether the directory holds a log, which may be dropped or damaged. */
  public boolean hasLog() {
    return Files.exists(originFile());
  }

  /**
   * Moves the log, which must not be open, to a directory without a log. Its entries are in one of
   * the two directories at every moment, together with an origin.
   *
   * @param origin the origin that the log gets there
   */
  public void moveTo(LogFolder target, LogOrigin origin) throws IOException {
    target.writeOrigin(origin);
    DurableFiles.syncFolder(folder);
    DurableFiles.replace(groupsFolder(), target.groupsFolder());
    delete();
  }

  /** Deletes the log and the previous one, because this machine is no longer the same member. */
  public void deleteWithPrevious() throws IOException {
    damagedLogs().markReplaced();
    previous().delete();
    delete();
  }

  public DamagedLogs damagedLogs() {
    return new DamagedLogs(this);
  }

  /** Returns the directory in which the readable part of a damaged log is assembled. */
  public LogFolder salvaged() {
    return new LogFolder(folder.resolve("salvaged"));
  }

  /** Lists the groups on disk, whatever the origin says. */
  public List<UUID> listGroups() throws IOException {
    return RatisLogFiles.listFiles(groupsFolder()).stream()
        .map(path -> String.valueOf(path.getFileName()))
        .filter(GROUP_NAME.asMatchPredicate())
        .sorted()
        .map(UUID::fromString)
        .toList();
  }

  /** Deletes all groups except one. */
  public void deleteOtherGroups(UUID groupId) throws IOException {
    Files.createDirectories(groupsFolder());
    List<Path> others;
    try (Stream<Path> files = Files.list(groupsFolder())) {
      others = files.filter(path -> !path.equals(groupFolder(groupId))).toList();
    }
    for (Path other : others) {
      DurableFiles.delete(other);
    }
  }

  /**
   * Whether one of two members had contact with the other since its machine was booted, as its disk
   * says.
   */
  public enum PeerContactSinceBoot {
    /** There was no contact, or that is unknown. */
    NONE("NONE"),

    /** There was contact, and this member has not been asked to stop since. */
    ESTABLISHED("HEARD"),

    /** There was contact, and then this member was asked to stop. */
    ENDED_BY_SHUTDOWN("LEFT");

    private final String storedName;

    PeerContactSinceBoot(String storedName) {
      this.storedName = storedName;
    }

    /** Returns the name on disk. */
    public String storedName() {
      return storedName;
    }
  }

  private static String formatOrigin(LogFolder.LogOrigin origin) {
    StringBuilder text = new StringBuilder();
    text.append("epoch ").append(origin.logIdentity().epoch()).append('\n');
    text.append("id ").append(origin.logIdentity().id()).append('\n');
    if (origin.copiedFrom() != null) {
      text.append("after ").append(origin.copiedFrom()).append('\n');
    }
    for (RaftMember member : origin.initialMembers()) {
      text.append("member ").append(member.name()).append(' ').append(member.host());
      text.append(' ').append(member.port()).append(' ');
      text.append(member.isWitness() ? WITNESS : VOTER).append('\n');
    }
    return text.append("end\n").toString();
  }

  /**
   * Parses the result of {@link #formatOrigin}.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  private static LogFolder.LogOrigin parseOrigin(String text) {
    long epoch = 0;
    @Nullable UUID id = null;
    @Nullable UUID copiedFrom = null;
    List<RaftMember> members = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      String[] words = line.split(" ", -1);
      switch (words[0] + " " + words.length) {
        case "epoch 2" -> epoch = Long.parseLong(words[1]);
        case "id 2" -> id = UUID.fromString(words[1]);
        case "after 2" -> copiedFrom = UUID.fromString(words[1]);
        case "member 5" -> members.add(parseMember(words));
        case "end 1" -> {
          if (id == null) {
            throw new IllegalArgumentException("expected a line `id`");
          }
          return new LogFolder.LogOrigin(
              new LogIdentity(epoch, id), List.copyOf(members), copiedFrom);
        }
        default -> throw new IllegalArgumentException("`" + line + "`: unknown line");
      }
    }
    throw new IllegalArgumentException("expected a line `end`; the file may be incomplete");
  }

  private static RaftMember parseMember(String[] words) {
    if (!words[4].equals(WITNESS) && !words[4].equals(VOTER)) {
      throw new IllegalArgumentException("`" + words[4] + "`: expected voter or witness");
    }
    return new RaftMember(words[1], words[2], Integer.parseInt(words[3]), words[4].equals(WITNESS));
  }
}
