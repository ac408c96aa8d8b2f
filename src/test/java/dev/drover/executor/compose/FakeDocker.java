package dev.drover.executor.compose;

import dev.drover.executor.process.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A script that answers as docker, podman and Compose do in {@link RealEngineTest}. It keeps its
 * containers in a file, as the lines that {@code inspect} prints.
 */
final class FakeDocker {
  /** The ways in which Compose is installed, with the output of {@code version}. */
  enum Compose {
    PLUGIN("Docker Compose version v2.40.1"),
    VERSION_1("docker-compose version 1.29.2, build unknown"),
    PODMAN_COMPOSE("podman-composer version  1.0.3"),
    NONE("");

    final String version;

    Compose(String version) {
      this.version = version;
    }
  }

  private static final String SCRIPT =
      """
      #!/bin/sh
      PATH=/usr/bin:/bin
      directory=$PWD
      cd %1$s
      echo "${0##*/} $*" >>calls
      compose=$(cat compose)
      . ./hooks
      case $compose:${0##*/}:$1 in
        PLUGIN:*:compose | *:*-compose:*) ;;
        *:compose) echo 'docker: unknown command: docker compose' >&2; exit 1 ;;
        *:ps) cut -d'|' -f1 containers | tr -d /; exit ;;
        *:container | *:inspect) cat containers; exit ;;
        *:--version) exit ;;
        *:update) sed -i -E "s,^(/$3([|][^|]*){2}[|])[^|]*,\\1no," containers; exit ;;
        *:stop) shift 3; for name; do sed -i "s,^/$name|[a-z]*,/$name|exited," containers; done; exit ;;
        *:rm) shift 2; for name; do sed -i "\\,^/$name|,d" containers; done; exit ;;
      esac
      echo "$directory" >directory
      case "$compose $* " in
        *" version ") cat version ;;
        VERSION_1*" --wait "*) echo 'Usage: [options]' ;;
        PODMAN_COMPOSE*" --project-directory "* | PODMAN_COMPOSE*" --wait "* \\
          | PODMAN_COMPOSE*" config "* | PODMAN_COMPOSE*" --remove-orphans "*)
          echo 'podman-compose: error: unrecognized arguments' >&2; exit 2 ;;
        *" config --services ") cat services ;;
        *" up --no-start "*) cat created >>containers ;;
        *" up --detach "*) sed -i 's/|created|/|running|/' containers ;;
        *" down "*" --remove-orphans ") : >containers ;;
        *" down "*) for service in $(cat services); do sed -i "/||$service$/d" containers; done ;;
        *" stop "*) for word; do sed -i "/|$word$/s/|running|/|exited|/" containers; done ;;
      esac
      """;

  private final Path folder;

  FakeDocker(Path folder) throws IOException {
    this.folder = folder;
    installProgram("docker");
    for (String file : List.of("containers", "created", "services", "calls", "hooks")) {
      write(file);
    }
    install(Compose.PLUGIN);
  }

  /** Sets the implementation of Compose. podman-compose comes with podman. */
  FakeDocker install(Compose compose) throws IOException {
    write("compose", compose.name());
    write("version", compose.version);
    if (compose == Compose.VERSION_1) {
      installProgram("docker-compose");
    } else if (compose == Compose.PODMAN_COMPOSE) {
      installProgram("podman");
      installProgram("podman-compose");
    }
    return this;
  }

  private void installProgram(String name) {
    TestPrograms.writeExecutable(folder.resolve(name), SCRIPT.formatted(folder));
  }

  private FakeDocker write(String file, String... lines) throws IOException {
    Files.write(folder.resolve(file), List.of(lines));
    return this;
  }

  /** Sets the existing containers, each as the line that {@code inspect} prints. */
  FakeDocker setContainers(String... containers) throws IOException {
    return write("containers", containers);
  }

  /** Sets the containers that {@code up} creates. */
  FakeDocker createContainers(String... containers) throws IOException {
    return write("created", containers);
  }

  /** Sets the services of the project's file. */
  FakeDocker setServices(String... services) throws IOException {
    return write("services", services);
  }

  /** Runs shell commands before each call whose arguments contain some words. */
  FakeDocker before(String words, String shell) throws IOException {
    Files.writeString(
        folder.resolve("hooks"),
        "case \" $* \" in *'%s'*) %s ;; esac\n".formatted(words, shell),
        StandardOpenOption.APPEND);
    return this;
  }

  /** Lets every command fail, as without docker's daemon. */
  FakeDocker stopDaemon() throws IOException {
    return before("", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
  }

  /** Returns the calls that may change something. */
  List<String> readChanges() throws IOException {
    return readCalls().stream()
        .filter(call -> !call.matches(".* (ps|inspect|(--)?version|config)( .*)?"))
        .toList();
  }

  List<String> readCalls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  /** Returns the working directory of the last call of Compose. */
  Path readWorkingDirectory() throws IOException {
    return Path.of(Files.readString(folder.resolve("directory")).strip());
  }

  List<String> readContainerNames() throws IOException {
    return Files.readAllLines(folder.resolve("containers")).stream()
        .map(line -> line.substring(1, line.indexOf('|')))
        .toList();
  }

  static String describeContainer(String service, String state, String health) {
    return "/p-%1$s-1|%2$s|%3$s|||%1$s".formatted(service, state, health);
  }
}
