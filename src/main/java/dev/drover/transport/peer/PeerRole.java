package dev.drover.transport.peer;

import java.util.Optional;
import java.util.stream.Stream;

/** The role that a certificate grants its holder. */
public enum PeerRole {
  /** Votes and keeps a copy of the replicated state. */
  MEMBER("member"),
  /** Runs resources and has no vote. */
  WORKER("agent"),
  /** Votes and runs nothing. */
  WITNESS("witness"),
  /** Is a person or a program that may send every command. */
  OPERATOR("operator"),
  /** Is an operator who may change nothing but where services run. */
  LIMITED_OPERATOR("operate"),
  /** Is an operator who may change nothing. */
  READER("read");

  private final String text;

  PeerRole(String text) {
    this.text = text;
  }

  /** Returns the role as certificates and site files spell it. */
  public String text() {
    return text;
  }

  /** Returns whether this is the role of a person or program, and not of a node. */
  public boolean isOperator() {
    return this == OPERATOR || this == LIMITED_OPERATOR || this == READER;
  }

  /** Finds the role that {@link #text()} spells exactly so. */
  public static Optional<PeerRole> parse(String word) {
    return Stream.of(values()).filter(role -> role.text.equals(word)).findFirst();
  }
}
