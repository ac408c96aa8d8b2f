package dev.drover.model.plan;

import dev.drover.model.status.NoticeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node has found in one examination.
 *
 * @param assumption what it could not examine, and why; otherwise empty
 * @param gaveWay whether it has ended early for a real operation, and so says nothing
 */
public record ExaminationResult(List<Defect> defects, String assumption, boolean gaveWay) {
  public static final ExaminationResult PASSED = of(List.of());
  public static final ExaminationResult GAVE_WAY = new ExaminationResult(List.of(), "", true);

  /**
   * One thing that is wrong.
   *
   * @param lacksInterface whether the node has no network interface for an address
   * @param notice whether an operator only has to know of it
   * @param noticeKind what an agent means by its notice; null for a plain one
   */
  public record Defect(
      String reason,
      List<MissingFile> missingFiles,
      boolean lacksInterface,
      boolean notice,
      @Nullable NoticeKind noticeKind) {
    /** Creates a defect that is no special kind of notice. */
    public Defect(
        String reason, List<MissingFile> missingFiles, boolean lacksInterface, boolean notice) {
      this(reason, missingFiles, lacksInterface, notice, null);
    }

    public static Defect ofNotice(NoticeKind kind, String text) {
      return new Defect(text, List.of(), false, true, kind == NoticeKind.PLAIN ? null : kind);
    }

    /** Creates a defect that concerns no network interface. */
    public Defect(String reason, List<MissingFile> missingFiles, boolean notice) {
      this(reason, missingFiles, false, notice);
    }

    /** Returns the paths of all missing files. */
    public List<String> missingPaths() {
      return missingFiles.stream().flatMap(file -> file.paths.stream()).toList();
    }

    public static Defect of(String reason) {
      return new Defect(reason, List.of(), false);
    }
  }

  /**
   * A file that does not exist.
   *
   * @param paths the places of which any one would do, such as a symbolic link and its target
   */
  public record MissingFile(List<String> paths) {}

  public static ExaminationResult of(List<Defect> defects) {
    return new ExaminationResult(defects, "", false);
  }

  public static ExaminationResult failed(String reason) {
    return of(List.of(Defect.of(reason)));
  }

  /** Returns a result with things that an operator only has to know of. */
  public static ExaminationResult ofNotices(List<String> texts) {
    return of(texts.stream().map(text -> Defect.ofNotice(NoticeKind.PLAIN, text)).toList());
  }

  public static ExaminationResult assumed(String reason) {
    return new ExaminationResult(List.of(), reason, false);
  }
}
