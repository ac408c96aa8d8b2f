package dev.drover.model.plan;

import dev.drover.model.Score;
import dev.drover.model.problem.Remedy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a resource or node is as it is.
 *
 * @param subject the name of the resource or node
 * @param sentence the explanation in one short sentence
 * @param detail the same with all that the sentence has no room for; null if it lacks nothing
 * @param goal what the changes achieve
 * @param changes what would achieve the goal; each entry is enough, and all parts of an entry are
 *     necessary. Empty if it does so already, or if no change of the known state is enough.
 * @param proof settings and failures that together keep a resource from the goal, and of which none
 *     is superfluous; empty if there are none, or if nobody has asked for them
 * @param advice what else an operator can do
 * @param nodes why a resource may or may not run on each node; empty for a node
 * @param causes the rules and facts behind the sentence
 * @param parts the explanations of the other resources in a group, clone or bundle, one sentence
 *     each; for a node, those of its resources
 * @param scoreRules the rules that have concluded the parts of the scores
 * @param history the last moves of a resource and a later restart, one sentence each
 */
public record SubjectExplanation(
    String subject,
    String sentence,
    @Nullable String detail,
    Effect goal,
    List<List<StateReference>> changes,
    List<Cause> proof,
    List<Remedy> advice,
    List<NodeSuitability> nodes,
    List<Cause> causes,
    List<String> parts,
    List<Cause> scoreRules,
    List<String> history) {
  /** Returns a copy for a past decision, whose advice would be about a state that is gone. */
  public SubjectExplanation withoutAdvice() {
    return new SubjectExplanation(
        subject,
        sentence,
        detail,
        goal,
        List.of(),
        proof,
        List.of(),
        nodes,
        causes,
        parts,
        scoreRules,
        history);
  }

  /** Returns a copy with a proof. */
  public SubjectExplanation withProof(List<Cause> newProof) {
    return new SubjectExplanation(
        subject,
        sentence,
        detail,
        goal,
        changes,
        newProof,
        advice,
        nodes,
        causes,
        parts,
        scoreRules,
        history);
  }

  /**
   * Returns a copy with another answer and remedy, which also take the place of the detail, the
   * changes and the parts.
   */
  public SubjectExplanation withOnlySentence(String answer, Remedy remedy) {
    return new SubjectExplanation(
        subject,
        answer,
        null,
        goal,
        List.of(),
        List.of(),
        remedy.equals(Remedy.NONE) ? List.of() : List.of(remedy),
        nodes,
        causes,
        List.of(),
        scoreRules,
        history);
  }

  /** Returns a copy that begins with another sentence, and with its remedy. */
  public SubjectExplanation precededBy(String first, Remedy remedy) {
    return new SubjectExplanation(
        subject,
        first + " " + sentence,
        detail,
        goal,
        changes,
        proof,
        Stream.concat(Stream.of(remedy), advice.stream())
            .filter(step -> !step.equals(Remedy.NONE))
            .distinct()
            .toList(),
        nodes,
        causes,
        parts,
        scoreRules,
        history);
  }

  /** Returns a copy with further sentences after the answer, and with other advice. */
  public SubjectExplanation followedBy(String more, List<Remedy> newAdvice) {
    return new SubjectExplanation(
        subject,
        sentence + " " + more,
        detail,
        goal,
        changes,
        proof,
        newAdvice,
        nodes,
        causes,
        parts,
        scoreRules,
        history);
  }

  /** Lists what changes can achieve for the subject. */
  public enum Effect {
    RUN,
    BE_PROMOTED,
    RUN_RESOURCES
  }

  /**
   * States whether a resource may run on a node, and how its score there comes about.
   *
   * @param obstacle why the resource cannot run there; null if it can
   * @param score the sum of all parts; null if there is none
   * @param promotionScore how much the instance there should be promoted; null if it was not
   *     considered
   * @param promotionObstacle why the instance there cannot be promoted; null if it can, or if there
   *     is none
   */
  public record NodeSuitability(
      String node,
      @Nullable String obstacle,
      @Nullable Score score,
      List<ScorePart> parts,
      @Nullable Score promotionScore,
      List<ScorePart> promotionParts,
      @Nullable String promotionObstacle) {}

  /**
   * One part of a score.
   *
   * @param name a short name, such as the id of a constraint
   * @param description the same in words, such as {@code the constraint `near`}
   */
  public record ScorePart(String name, String description, Score score) {}

  /**
   * States a rule or fact, and what led to it.
   *
   * @param text the name of a rule, or the fact in words
   * @param reference the part of the cluster state that contains the fact; null for a rule, and for
   *     facts that the cluster found out
   * @param rule null unless the cause is a rule
   */
  public record Cause(
      String text,
      @Nullable StateReference reference,
      List<Cause> causes,
      @Nullable CitedRule rule) {}

  /**
   * A rule as it is written.
   *
   * @param file its file below the rules directory
   */
  public record CitedRule(String file, int line, String text) {}

  /** Returns the subject of a sentence that answers a question about a group with one member. */
  public static String describeMember(String member, String group) {
    return member + ", a member of " + group + ",";
  }
}
