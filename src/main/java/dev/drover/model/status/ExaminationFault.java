package dev.drover.model.status;

import dev.drover.model.fact.ExaminationKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault that an examination has found, as the state of its node records it.
 *
 * @param reason one line without secrets
 * @param isNotice whether the check or agent only wants an operator to know of it
 * @param provider the inactive resource that would provide what is missing; otherwise empty
 * @param noticeKind what an agent means by its notice; null for a plain one
 */
public record ExaminationFault(
    ExaminationSubject subject,
    String reason,
    boolean isNotice,
    String provider,
    @Nullable NoticeKind noticeKind) {
  private static final int FIELDS = 6;

  /** Creates a fault that is no special kind of notice. */
  public ExaminationFault(
      ExaminationSubject subject, String reason, boolean isNotice, String provider) {
    this(subject, reason, isNotice, provider, null);
  }

  /** Returns the faults that are recorded for a node. */
  public static List<ExaminationFault> of(NodeFlags node) {
    return node.get(NodeFlag.FAILED_EXAMINATIONS, List.of());
  }

  /** Reads a flag. Entries and fields that only a later release knows are skipped. */
  static List<ExaminationFault> parse(String flag) {
    return Stream.of(flag.split(";", -1)).flatMap(entry -> parseEntry(entry).stream()).toList();
  }

  private static Optional<ExaminationFault> parseEntry(String entry) {
    try {
      List<String> fields =
          Stream.of(entry.split(",", -1))
              .map(field -> field.replace("%2C", ",").replace("%3B", ";").replace("%25", "%"))
              .toList();
      if (fields.size() < FIELDS) {
        return Optional.empty();
      }
      var subject =
          new ExaminationSubject(
              ExaminationKind.valueOf(fields.get(0)), fields.get(1), fields.get(2));
      return Optional.of(
          new ExaminationFault(
              subject,
              fields.get(3),
              Boolean.parseBoolean(fields.get(4)),
              fields.get(5),
              parseKind(fields)));
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  private static @Nullable NoticeKind parseKind(List<String> fields) {
    String name = fields.size() > FIELDS ? fields.get(FIELDS) : "";
    return Stream.of(NoticeKind.values())
        .filter(kind -> kind.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  static String toFlag(List<ExaminationFault> faults) {
    return faults.stream().map(ExaminationFault::toEntry).collect(Collectors.joining(";"));
  }

  private String toEntry() {
    return Stream.of(
            subject.kind().name(),
            subject.resource(),
            subject.name(),
            reason,
            Boolean.toString(isNotice),
            provider)
        .map(field -> field.replace("%", "%25").replace(",", "%2C").replace(";", "%3B"))
        .collect(Collectors.joining(",", "", noticeKind == null ? "" : "," + noticeKind.name()));
  }

  /** Whether this is a notice of a kind. */
  public boolean is(NoticeKind kind) {
    return isNotice && kind == (noticeKind == null ? NoticeKind.PLAIN : noticeKind);
  }

  /** Whether an agent reports this about the instance that serves, and about no other. */
  public boolean concernsServing() {
    return is(NoticeKind.OUTAGE) || is(NoticeKind.SWITCHOVER_OBSTACLE);
  }

  /** Whether an agent has printed this as a notice. The notice of a check is a failed run. */
  public boolean comesWithoutFailure() {
    return isNotice && subject.kind() == ExaminationKind.VALIDATION;
  }

  /** Returns what was found, with the name of the check that has found it. */
  public String describe() {
    return switch (subject.kind()) {
      case CHECK -> "the check `%s` fails: %s".formatted(subject.name(), reason);
      case VALIDATION -> isNotice ? reason : "`validate-all` fails: " + reason;
      default -> reason;
    };
  }
}
