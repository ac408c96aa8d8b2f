package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code config init --add} with files that people have written. */
class AddedServiceTest {
  private static final String FILE =
      """
      # Our office
      nodes: [ash, elm, oak]
      witnesses: []
      options: {x-suppress-fencing-shares-power: dual power supplies}
      tags: {office: [site]}
      resources:
        - group: site  # the first one
          options: {failure-timeout: 1h}
          members:
            - primitive: files
              agent: ocf:heartbeat:Filesystem
              parameters: {device: /dev/sdb, directory: /srv/site/, fstype: ext4}
            - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: "2001:db8::10", cidr_netmask: 64}}
            - primitive: web
              agent: systemd:nginx.service
              checks: {up: {http: "http://localhost:9000/"}}
        - {primitive: wiki, agent: "compose:docker", parameters: {project_directory: /srv/wiki}, options: {failure-timeout: 1h}}
        # Ask Ann before you touch these.
        - {primitive: fence-ash, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: ash, ip: 192.0.2.201}}
        - {primitive: fence-elm, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: elm, ip: 192.0.2.202}}
        - {primitive: fence-oak, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: oak, ip: 192.0.2.203}}
      # The end
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service --unit mail --name web                         | the name `web` already
          service --unit mail --name office                      | the name `office` already
          service --unit mail --name no                          | no word of YAML
          service --unit mail --name ../mail                     | a name such as shop
          service --unit nginx --name mail                       | `web` already has the unit `nginx.service`
          service --unit nginx.timer                             | `web` already has the unit `nginx.service`
          proxy --unit nginx --address 192.0.2.10/24             | `web` already has the unit
          service --unit compose:/opt/wiki --name mail           | `wiki` already has the Compose project `wiki`
          service --unit mail --address 2001:db8:0::0010/64      | `ip` already has the address
          service --unit mail --disk /dev/sdc --mount-point /srv/site | `files` already has the mount point
          service --unit mail --disk /dev/sdb --mount-point /srv/mail | `files` already has the disk
          icon --remote-signer --data-directory /srv/icon        | `web` already has the port `9000`
          service --unit mail --needs wbe                        | `web`
          service --unit mail --with fence-ash                   | expected a service of the file
          service --unit mail --on ash,yew                       | found `yew`, expected a node
          service --unit mail --on ash                           | at least two
          service --unit mail --node ash,elm                     | `--on` limits the service
          service --unit mail --watchdog                         | `--watchdog` beside `--add`
          service --unit mail --drbd r0 --mount-point /srv/mail  | the two between which DRBD replicates
          """)
  void refusalChangesNothingEvenWithForce(String arguments, String cause) throws IOException {
    assertRefused(FILE, arguments, cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service --unit mail",
        "service --unit report.timer",
        "service --unit mail --drbd r0 --mount-point /srv/mail --on ash,elm",
        "postgresql --major-version 15 --address 192.0.2.10/24",
        "cometbft --remote-signer --data-directory /srv/chain"
      })
  void serviceThatMustRunOnceNeedsFencing(String arguments) throws IOException {
    assertRefused(
        FILE.replace("options: {x-", "options: {fencing-enabled: false, x-"),
        arguments,
        "fencing is disabled");
    assertRefused(
        FILE.replaceAll(".*fence-oak.*\n", "")
            .replace("options: {x-", "options: {x-suppress-no-fencing-device: it is old, x-"),
        arguments,
        "no fencing device for `oak`");
  }

  @Test
  void secondValidatorMayNotHaveTheKeyOfTheFirst() throws IOException {
    Path file = write(FILE);
    add("icon --rpc-port 9001" + ValidatorOptions.ICON, file).expect(0);
    Files.delete(folder.resolve("validator.feature"));

    assertRefused(
        Files.readString(file),
        "icon --name spare --unit a --follower-unit b --rpc-port 9002"
            + ValidatorOptions.ICON.replace("/var/lib", "/srv"),
        "`validator` already has the validator address");
  }

  @Test
  void existingFeatureIsKept() throws IOException {
    Path file = write(FILE);
    Path feature = Files.writeString(folder.resolve("mail.feature"), "mine");

    assertThat(add("service --unit mail", file).output()).contains("already exists");

    assertThat(file).hasContent(FILE);
    assertThat(feature).hasContent("mine");
  }

  @Test
  void secondProxyNeedsNoFencing() {
    CommandResult.run(
            "config init proxy --node ash,elm --address 192.0.2.10/24 --output-dir", folder)
        .expect(0);
    Path file = folder.resolve("cluster.yaml");

    add("proxy --unit nginx --address 192.0.2.11/24", file).expect(0);

    CommandResult.run("cluster verify --strict", file).expect(0);
    CommandResult.run("test --strict", folder).expect(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void fileKeepsItsTextAndMode(String lineBreak) throws IOException {
    String before = FILE.replace("\n  ", "\n").replace("\n", lineBreak).stripTrailing();
    Path file = write(before);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

    add("service --unit compose:mail --on elm,oak", file).expect(0);

    String after = Files.readString(file);
    assertThat(after.split(lineBreak, -1))
        .containsSubsequence(before.split(lineBreak, -1))
        .contains("- primitive: mail", "  parameters: {project_directory: /srv/mail}")
        .anyMatch(line -> line.startsWith("# A Compose project runs on one machine"))
        .noneMatch(line -> line.contains("\n") || line.contains("\r"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void listsInBracketsTakeAServiceToo() throws IOException {
    Path file =
        write(
            """
            {nodes: [ash, elm], witnesses: [], constraints: [], resources: [
              {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_map: "ash:1;elm:2", ip: 192.0.2.9, username: u}}]}
            """);

    add("service --unit mail --drbd r0 --mount-point /srv/mail", file).expect(0);

    CommandResult.run("test --strict", folder).expect(0);
  }

  @Test
  void companionFollowsItsHostAndNeverMovesIt() throws IOException {
    Path file = write(FILE);
    add("service --unit indexer --with web", file).expect(0);
    Files.writeString(
        folder.resolve("own.feature"),
        """
        Feature: The indexer
          Background:
            Given the cluster in "our cluster.yaml"
            Then "web" and "indexer" run on "ash"

          Scenario: It leaves before the disk
            When node "ash" goes into standby
            Then "indexer" was stopped before "files" was stopped
            And "indexer" was started on "elm"
            And "web" runs on "elm"

          Scenario: It keeps failing
            When the start of "indexer" fails on "ash" 4 times
            And "indexer" dies
            And 20 minutes pass
            Then "web" was not stopped
            And "indexer" runs on "ash"
        """);

    CommandResult.run("test --strict", folder).expect(0);
  }

  @Test
  void featureOfAnAddedServiceFailsIfItCannotFailOver() throws IOException {
    Path file = write(FILE);
    add("service --unit mail --on elm,oak", file).expect(0);
    CommandResult.run("test --strict", folder).expect(0);

    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "constraints:\n", "constraints:\n  - {locate: mail, on: oak, score: -INFINITY}\n"));

    assertThat(CommandResult.run("test --strict", folder).expect(1)).contains("loses power");
  }

  private void assertRefused(String text, String arguments, String cause) throws IOException {
    Path file = write(text);

    assertThat(add(arguments + " --force", file).expect(64)).contains(cause);

    assertThat(file).hasContent(text);
    assertThat(folder.toFile().list()).containsExactly(file.getFileName().toString());
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("our cluster.yaml"), text);
  }

  private static CommandResult add(String arguments, Path file) {
    return CommandResult.run("config init " + arguments, "--add", file);
  }
}
