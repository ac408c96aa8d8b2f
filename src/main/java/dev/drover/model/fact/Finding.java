package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.problem.Remedy;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A check of {@code drover cluster verify} has found a problem or a risk.
 *
 * @param check the id of the check, by which operators suppress the finding
 * @param subjectKind what the finding is about
 * @param subject the name of the resource or node; empty for the cluster
 * @param problem what is wrong
 * @param consequence what happens because of it; may be empty
 * @param remedy what to do about it; may be empty
 * @param command the words of a command that fixes it, or of several with {@code &&} between them;
 *     empty if there is none
 * @param part which kind of setting causes it
 * @param partName the name of the option, parameter, operation, constraint or resource that causes
 *     it; empty if there is none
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

  private static final String AND_THEN = "&&";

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
    /**
     * Another setting would disturb the service less. Reports summarize advice that is repeated.
     */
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
    RESOURCE,
    /** Any key within the subject. */
    KEY,
    /** An option among the defaults of resources or operations. */
    DEFAULT,
    /** A fencing level. */
    FENCING_LEVEL,
    /** An alert. */
    ALERT,
    /** The state of a ticket. */
    TICKET
  }

  /** Creates a warning about the whole cluster. */
  public static Finding ofCluster(String check, String problem, String consequence) {
    return of(check, SubjectKind.CLUSTER, "", problem, consequence);
  }

  /** Creates a warning about the node with this name. */
  public static Finding ofNode(String check, String name, String problem, String consequence) {
    return of(check, SubjectKind.NODE, name, problem, consequence);
  }

  /** Creates a warning about a resource, which is named without an instance number. */
  public static Finding ofResource(String check, String name, String problem, String consequence) {
    return of(check, SubjectKind.RESOURCE, name, problem, consequence);
  }

  /** Creates a warning about the cluster, a node or a resource, as {@code kind} says. */
  public static Finding of(
      String check, SubjectKind kind, String subject, String problem, String consequence) {
    return new Finding(check, kind, subject, problem, consequence, "", List.of(), Part.SUBJECT, "");
  }

  /** Returns a copy with advice for the operator, such as "shorten the interval". */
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

  /** Returns a copy with the command of a built-in remedy, whose advice follows any that it has. */
  public Finding remediedBy(Remedy shared) {
    String advice =
        Stream.of(remedy, shared.advice())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    return withRemedy(advice)
        .withCommands(shared.steps().map(Remedy::words).filter(words -> !words.isEmpty()).toList());
  }

  /** Returns a copy with the given severity; the default is {@code WARNING}. */
  public Finding withSeverity(Severity level) {
    return new Finding(
        check, subjectKind, subject, problem, consequence, remedy, command, part, partName, level);
  }

  /**
   * Returns a copy with a command that fixes the problem. Each word of the template may contain one
   * {@code %s}, which is replaced by the next value. The word {@code &&} separates two commands.
   * Reports quote the words for the shell.
   */
  public Finding withCommand(String template, Object... values) {
    return withWords(fill(template, values));
  }

  /** Like {@link #withCommand}, but changes nothing unless the command would help. */
  public Finding withCommandIf(boolean helps, String template, Object... values) {
    return helps ? withCommand(template, values) : this;
  }

  /** Like {@link #withCommand}, with one command for each name, which is its first value. */
  public Finding withCommandForEach(Collection<?> names, String template, Object... values) {
    return withCommands(
        names.stream()
            .map(String::valueOf)
            .sorted()
            .map(
                name -> fill(template, Stream.concat(Stream.of(name), Stream.of(values)).toArray()))
            .toList());
  }

  /** Returns a copy with the words of several commands, which fix the problem in this order. */
  public Finding withCommands(List<List<String>> commands) {
    return withWords(
        commands.stream()
            .flatMap(words -> Stream.concat(Stream.of(AND_THEN), words.stream()))
            .skip(1)
            .toList());
  }

  /** The words of each command that it suggests. */
  public List<List<String>> commands() {
    List<List<String>> commands = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= command.size(); end++) {
      if (end == command.size() || command.get(end).equals(AND_THEN)) {
        commands.add(command.subList(start, end));
        start = end + 1;
      }
    }
    return commands;
  }

  private static List<String> fill(String template, Object... values) {
    Iterator<Object> remaining = List.of(values).iterator();
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      words.add(
          word.contains("%s") && remaining.hasNext()
              ? word.replace("%s", remaining.next().toString())
              : word);
    }
    return words;
  }

  private Finding withWords(List<String> words) {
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

  /**
   * Returns a copy whose report points to this option of the cluster or resource, or to this
   * attribute of the node.
   */
  public Finding atOption(String name) {
    return at(Part.OPTION, name);
  }

  /** Returns a copy whose report points to this parameter of the resource. */
  public Finding atParameter(String name) {
    return at(Part.PARAMETER, name);
  }

  /** Returns a copy whose report points to this operation of the resource. */
  public Finding atOperation(@NamesTask(TaskRange.OPERATION) String name) {
    return at(Part.OPERATION, name);
  }

  /** Returns a copy whose report points to this constraint. */
  public Finding atConstraint(String id) {
    return at(Part.CONSTRAINT, id);
  }

  /** Returns a copy whose report points to this resource instead of the subject. */
  public Finding atResource(String name) {
    return at(Part.RESOURCE, name);
  }

  /** Returns a copy whose report points to the part with this name or id. */
  public Finding at(Part newPart, String name) {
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
