package dev.drover.cli.starter;

import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The cluster file into which a starter writes its service: a new or an existing one. */
interface Destination {
  Path clusterFile();

  Path featureFile();

  /** Returns the members, on which the service runs unless it is limited to others. */
  List<String> members();

  /** Returns every node that can run services. */
  List<String> nodes();

  boolean isPair();

  /** Returns what the file has already. */
  Configuration existing();

  /**
   * Checks that the service fits, and gives its templates the values of the machines.
   *
   * @param nodes the sorted nodes that may run the service
   * @param needsFencing whether the service must never run twice
   */
  void admit(Starter starter, List<String> nodes, boolean needsFencing)
      throws IOException, InputException;

  /** Returns the text of the cluster file with the service. */
  String textWith(Starter starter) throws InputException;

  /** Verifies such a text. */
  StarterReview review(String text);

  String featureTemplateOf(Starter starter);

  /**
   * Writes all files or none.
   *
   * @return a line for each file
   */
  List<String> write(String cluster, String feature) throws IOException, InputException;

  /** Returns what the operator must do for the machines. */
  List<String> preparations();
}
