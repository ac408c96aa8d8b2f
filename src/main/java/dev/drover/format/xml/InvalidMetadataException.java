package dev.drover.format.xml;

/** Thrown when an agent gives no metadata, or metadata that cannot be read. */
public final class InvalidMetadataException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a reason for people. */
  public InvalidMetadataException(String reason) {
    super(reason);
  }
}
