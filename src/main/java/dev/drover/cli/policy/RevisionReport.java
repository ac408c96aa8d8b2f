package dev.drover.cli.policy;

import dev.drover.format.PrintableText;
import dev.drover.format.report.Columns;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes revisions of the policy as text or JSON. */
final class RevisionReport {
  private RevisionReport() {}

  /** Returns the fingerprint of a revision, with whatever else is known, in one line. */
  static String describe(PolicyRevision revision) {
    String author = revision.author() == null ? "" : " by " + revision.author();
    String time = revision.time() == null ? "" : " at " + timeOf(revision);
    String applied = author.isEmpty() && time.isEmpty() ? "" : ", applied" + author + time;
    String message = revision.message() == null ? "" : ": " + revision.message();
    return PrintableText.inLine(revision.fingerprint() + applied + message);
  }

  /** Returns a table, newest first. */
  static String toText(PolicyHistory history) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("REVISION", "APPLIED", "BY", "MESSAGE"));
    for (PolicyRevision revision : history.newestFirst()) {
      rows.add(
          List.of(
              revision.fingerprint() + (rows.size() == 1 ? " (current)" : ""),
              toCell(timeOf(revision)),
              toCell(revision.author()),
              toCell(revision.message())));
    }
    return String.join("\n", Columns.align(rows));
  }

  static String toJson(PolicyHistory history) {
    return JsonObjectWriter.toDocument(
        PolicySummary.FORMAT,
        json ->
            json.writeList("revisions", history.newestFirst(), each -> writeMembers(json, each)));
  }

  /** Writes a revision as members of an object. */
  static void writeMembers(JsonObjectWriter json, PolicyRevision revision) throws IOException {
    json.writeText("revision", revision.fingerprint());
    json.writeText("time", timeOf(revision));
    json.writeText("author", revision.author());
    json.writeText("message", revision.message());
  }

  private static String toCell(@Nullable String text) {
    return text == null ? "-" : PrintableText.inLine(text);
  }

  private static @Nullable String timeOf(PolicyRevision revision) {
    Long time = revision.time();
    return time == null
        ? null
        : Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
