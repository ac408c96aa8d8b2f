package dev.drover.executor.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.container.ComposeLaunches;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.RunArguments;
import dev.drover.format.ComposeFile;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.DatabaseLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Examines commands and Compose files against real directories. {@code ~} is the test's directory,
 * and the data directory is {@code ~/home/data}.
 */
class DataDirectoryExaminerTest {
  @TempDir Path folder;

  @BeforeEach
  void createDirectories() throws IOException {
    Path data = Files.createDirectories(folder.resolve("home/data"));
    Files.createSymbolicLink(folder.resolve("link"), data);
    Files.createDirectories(folder.resolve("volumes/follower_chain/_data"));
    Files.createFile(folder.resolve("key.json"));
    writeHome("home", "data");
    writeHome("own", "data");
    writeHome("shared", data.toString());
  }

  private void writeHome(String name, String databases) throws IOException {
    Path config = Files.createDirectories(folder.resolve(name).resolve("config"));
    Files.writeString(config.resolve("config.toml"), "db_dir = \"%s\"\n".formatted(databases));
  }

  private String expand(String text) {
    return text.replace("~", folder.toString());
  }

  private String examine(DatabaseLayout layout, String directory, List<ProgramLaunch> launches) {
    ExaminationResult result =
        new DataDirectoryExaminer(new DataDirectory(expand(directory), layout)).examine(launches);
    return result.defects().stream()
        .map(Defect::reason)
        .findFirst()
        .orElse(result.assumption().isEmpty() ? "passed" : "assumed")
        .replace(folder.toString(), "~");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ICON     | goloop server start --node_dir ~/home/data                   | passed
          ICON     | goloop server start --node_dir=~/link/                       | passed
          ICON     | goloop server start --node_dir ~/copy                        | in ~/copy, not in ~/home/data
          ICON     | goloop server start --node_dir ~/home                        | in ~/home, not
          ICON     | goloop server start --node_dir $DIRECTORY                    | assumed
          ICON     | goloop server start --node_dir data                          | assumed
          ICON     | goloop-in-docker --node_dir ~/goloop/data                    | assumed
          ICON     | start-validator                                              | assumed
          COMETBFT | cometbft start --home ~/home                                 | passed
          COMETBFT | cometbft start --home ~/shared                               | passed
          COMETBFT | cometbft start --home ~/own                                  | in ~/own/data, not
          COMETBFT | cometbft start --home ~/own --db_dir ~/home/data             | passed
          COMETBFT | cometbft start --home ~/home --db_dir other                  | in ~/home/other, not
          COMETBFT | cometbft start --home ~/unmounted                            | assumed
          ICON     | docker run -v ~/home/data:/d goloop --node_dir /d            | passed
          ICON     | docker run --volume=~/home:/h:z -e GOLOOP_NODE_DIR=/h/data i | passed
          ICON     | docker run -v ~/home:/h -e GOLOOP_NODE_DIR=/h/copy i         | in ~/home/copy, not
          ICON     | docker run -v ~/own:~/home/data i --node_dir ~/home/data     | in ~/own, not
          ICON     | docker run --mount type=bind,src=~/link,dst=/d i             | assumed
          ICON     | docker run --mount type=bind,src=~/own,dst=/d i              | no container of the signer mounts
          ICON     | docker run -v ~/own:/d -v ~/key.json:/d/k i --node_dir /d    | in ~/own, not
          ICON     | docker run -v ~/own:/d -v ~/home/data:/d/k i --node_dir /d   | assumed
          ICON     | docker run -v ~/own:/d --volumes-from other i                | assumed
          ICON     | docker run -v chain:/d i --node_dir /d                       | assumed
          ICON     | docker run $OPTIONS i                                        | assumed
          ICON     | docker start validator                                       | assumed
          COMETBFT | docker run -v ~/home:/c i start --home /c                    | passed
          COMETBFT | docker run -v ~/own:/c -v ~/home/data:/c/data i --home /c    | passed
          COMETBFT | docker run -v ~/own:/c i start --home /c                     | in ~/own/data, not
          """)
  void readsACommand(DatabaseLayout layout, String command, String expected) {
    List<String> words = List.of(expand(command).split(" "));
    ProgramLaunch launch =
        command.startsWith("docker")
            ? RunArguments.read(words)
            : new ProgramLaunch(words, Map.of(), null);

    assertThat(examine(layout, "~/home/data", List.of(launch))).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ~/home/data | volumes: ["~/home/data:/d:rw"], environment: {GOLOOP_NODE_DIR: /d}       | passed
          ~/home/data | volumes: ["./home/data:/d"], command: "sh -c 'goloop --node_dir /d -v'"  | passed
          ~/home/data | volumes: [{source: "~/own", target: /d}], command: [--node_dir, /d]      | in ~/own, not
          ~/home/data | volumes: ["./own:/d"], environment: [GOLOOP_NODE_DIR=/d]                 | in ~/own, not
          ~/home/data | volumes: ["./own:/d"]                                                    | no container
          ~/home/data | volumes: ["./home/data:/d"]                                              | assumed
          ~/home/data | volumes: ["own:/d"]                                                      | no container
          ~/home/data | volumes: ["outside:/d"]                                                  | assumed
          ~/home/data | volumes_from: [exporter]                                                 | assumed
          ~/absent    | volumes: ["./own:/d"]                                                    | assumed
          ~/volumes/follower_chain/_data | volumes: ["own:/d"], command: [--node_dir, /d]        | in the volume `validator_own`
          ~/volumes/follower_chain/_data | volumes: ["common:/d"], command: [--node_dir, /d]     | passed
          """)
  void readsAProject(String directory, String service, String expected) {
    String text =
        """
        services: {node: {%s}, exporter: {image: exporter}}
        volumes: {own: {name: validator_own}, common: {name: follower_chain}, outside: {external: true}}
        """
            .formatted(expand(service));
    List<ProgramLaunch> launches =
        new ComposeLaunches(ComposeFile.parse(text).orElseThrow(), folder).of(List.of());

    assertThat(examine(DatabaseLayout.ICON, directory, launches)).contains(expected);
  }

  @Test
  void serviceThatShowsNothingIsAssumed() {
    assertThat(examine(DatabaseLayout.ICON, "~/home/data", List.of())).isEqualTo("assumed");
  }
}
