package dev.drover.explanation.signer;

import dev.drover.model.signer.HandoverWait;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the explanation of a handover needs to know about a decision. */
public interface ExplainedDecision {
  Instant now();

  /** Returns the handovers that signers wait for. */
  List<HandoverWait> handoverWaits();

  boolean isPlacedOn(String primitive, String node);

  /** Returns the facts of a class about a subject. */
  <T> Stream<T> factsAbout(String subject, Class<T> type, Function<T, String> subjectOf);

  /** Returns the facts of a class about a resource or anything around it, from the inside out. */
  <T> Stream<T> applyingTo(String resource, Class<T> type, Function<T, String> subjectOf);

  /** Returns the facts of a class from which a fact was concluded. */
  <T> Stream<T> sourcesOf(Object fact, Class<T> type);
}
