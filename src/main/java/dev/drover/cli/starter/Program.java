package dev.drover.cli.starter;

import java.util.regex.Pattern;

/** What a starter runs: a systemd unit or a Compose project. */
sealed interface Program permits ServiceUnit, ComposeProject {
  /** Matches the names that the templates use themselves, and those that no resource can have. */
  Pattern UNAVAILABLE_NAME =
      Pattern.compile("service|disk|disk-clone|files|address|proxies|fence\\d*-.*|\\d.*");

  String name();

  String agent();

  default String resourceName() {
    String plain = name().replaceAll("[^\\w.-]", "-");
    return UNAVAILABLE_NAME.matcher(plain).matches() ? "unit-" + plain : plain;
  }
}
