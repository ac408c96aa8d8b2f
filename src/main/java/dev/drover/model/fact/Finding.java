package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A check of {@code cluster verify} has found a danger.
 *
 * @param check the id of the check, by which operators suppress the finding
 * @param subjectKind what the finding is about
 * @param subject the name of the resource or node; empty for the cluster
 * @param problem what is wrong
 * @param consequence what happens because of it; may be empty
 * @param remedy what to do about it; may be empty
 * @param command the words of a command that fixes it; empty if there is none
 * @param part which kind of setting causes it
 * @param partName the name of that part
 * @param severity how bad it is, and what it prevents
 */
@InputFact(from = Stage.VERIFY)
@ConcludedFact(from = Stage.VERIFY, until = Stage.VERIFY)
public record Finding(
    String check,
    SubjectKind subjectKind,
    String subject,
    String problem,
    String consequence,
    String remedy,
    List<String> command,
    Part part,
    String partName,
    Severity severity) {

  /** Lists how bad a finding is, the worst first. */
  public enum Severity {
    /** A change that adds this finding is rejected, unless it is forced. */
    BLOCKS_CHANGE,
    /** A takeover from Pacemaker is rejected, unless it is forced. */
    BLOCKS_MIGRATION,
    /** A service can run twice, or a failed node cannot be fenced. */
    DANGER,
    /** A part of the configuration does not work. */
    BROKEN,
    /** A failure may go unnoticed, or the recovery from it may fail. This is the default. */
    WARNING,
    /** Another setting would disturb the service less. Reports fold repeated advice. */
    ADVICE
  }

  /** Creates a warning. */
  public Finding(
      String check,
      SubjectKind subjectKind,
      String subject,
      String problem,
      String consequence,
      String remedy,
      List<String> command,
      Part part,
      String partName) {
    this(
        check,
        subjectKind,
        subject,
        problem,
        consequence,
        remedy,
        command,
        part,
        partName,
        Severity.WARNING);
  }

  /** Lists what a finding can be about. */
  public enum SubjectKind {
    CLUSTER,
    NODE,
    RESOURCE
  }

  /** Lists the parts of a configuration whose position a finding can have. */
  public enum Part {
    /** The subject as a whole. */
    SUBJECT,
    /** An option of the cluster or resource, or an attribute of the node. */
    OPTION,
    /** A parameter of the resource. */
    PARAMETER,
    /** An operation of the resource. */
    OPERATION,
    /** A constraint. */
    CONSTRAINT,
    /** A resource other than the subject. */
    RESOURCE
  }

  /** Concerns the whole cluster. */
  public static Finding ofCluster(String check, String problem, String consequence) {
    return of(check, SubjectKind.CLUSTER, "", problem, consequence);
  }

  /** Concerns a node. */
  public static Finding ofNode(String check, String name, String problem, String consequence) {
    return of(check, SubjectKind.NODE, name, problem, consequence);
  }

  /** Concerns a resource, given by its base name. */
  public static Finding ofResource(String check, String name, String problem, String consequence) {
    return of(check, SubjectKind.RESOURCE, name, problem, consequence);
  }

  /** Concerns any subject. */
  public static Finding of(
      String check, SubjectKind kind, String subject, String problem, String consequence) {
    return new Finding(check, kind, subject, problem, consequence, "", List.of(), Part.SUBJECT, "");
  }

  /** Returns this finding with advice, which begins with an imperative. */
  public Finding withRemedy(String advice) {
    return new Finding(
        check,
        subjectKind,
        subject,
        problem,
        consequence,
        advice,
        command,
        part,
        partName,
        severity);
  }

  /** Returns this finding with another severity than {@code WARNING}. */
  public Finding withSeverity(Severity level) {
    return new Finding(
        check, subjectKind, subject, problem, consequence, remedy, command, part, partName, level);
  }

  /**
   * Returns this finding with a command. Each {@code %s} stands for the next value; reports quote
   * it for the shell.
   */
  public Finding withCommand(String template, Object... values) {
    Iterator<Object> remaining = List.of(values).iterator();
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      words.add(
          word.contains("%s") && remaining.hasNext()
              ? word.replace("%s", remaining.next().toString())
              : word);
    }
    return new Finding(
        check,
        subjectKind,
        subject,
        problem,
        consequence,
        remedy,
        List.copyOf(words),
        part,
        partName,
        severity);
  }

  /** Points to an option of its subject, or to a node's attribute. */
  public Finding atOption(String name) {
    return at(Part.OPTION, name);
  }

  /** Points to a parameter of its resource. */
  public Finding atParameter(String name) {
    return at(Part.PARAMETER, name);
  }

  /** Points to an operation of its resource. */
  public Finding atOperation(@NamesTask(TaskRange.OPERATION) String name) {
    return at(Part.OPERATION, name);
  }

  /** Points to a constraint. */
  public Finding atConstraint(String id) {
    return at(Part.CONSTRAINT, id);
  }

  /** Points to another resource. */
  public Finding atResource(String name) {
    return at(Part.RESOURCE, name);
  }

  private Finding at(Part newPart, String name) {
    return new Finding(
        check,
        subjectKind,
        subject,
        problem,
        consequence,
        remedy,
        command,
        newPart,
        name,
        severity);
  }

  /** The problem with its consequence. */
  public String text() {
    return consequence.isEmpty() ? problem : problem + ": " + consequence;
  }
}
