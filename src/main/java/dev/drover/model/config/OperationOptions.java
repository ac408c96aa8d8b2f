package dev.drover.model.config;

/** Names the options of an operation that a removed resource keeps. */
public final class OperationOptions {
  public static final String TIMEOUT = "timeout";
  public static final String ON_FAIL = "on-fail";

  private OperationOptions() {}
}
