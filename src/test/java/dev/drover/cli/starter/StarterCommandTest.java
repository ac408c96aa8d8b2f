package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.ValidatorKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code config init} rejects, and how it treats files, secrets and the user's text. */
@ResourceLock("System.in")
class StarterCommandTest {
  private static final String PAIR =
      " --node a,b --ipmi a=admin@192.0.2.201 --ipmi b=admin@192.0.2.202";
  private static final String SERVICE = "service --unit web --address 192.0.2.10/24" + PAIR;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ICON --node a                                        | expected two nodes
          ICON PAIR --node c --witness d                       | expected two nodes
          ICON PAIR --witness A                                | `A` twice
          ICON --node a,b:c                                    | expected a name
          ICON --node a,b                                      | no fencing device for `a`
          ICON PAIR --node c                                   | no fencing device for `c`
          ICON PAIR --ipmi c=admin@192.0.2.203                 | found `c`, expected a name of `--node`
          ICON PAIR --ipmi a=admin:hunter22@192.0.2.203        | without a password
          ICON PAIR --ipmi a=admin@192.0.2.333                 | expected NODE=USER@HOST
          ICON PAIR --fence a=fence_apc,password=hunter22      | --ask-passwords
          ICON PAIR --fence a=../fence_apc,password=hunter22   | expected NODE=AGENT
          ICON PAIR --fence a=fence_apc,plug                   | `plug` without a value
          ICON PAIR --fence a=fence_apc,plug=1,plug=2          | `plug` twice
          ICON PAIR --fence a=fence_apc,level=0                | the level `0`
          ICON PAIR --fence a=fence_apc,pcmk_host_list=b       | no further targets
          ICON PAIR --ipmi a=admin@192.0.2.203:6230            | found a port
          ICON PAIR --ipmi a=admin@192.0.2.203:hunter22        | without a password
          ICON PAIR --ipmi a=admin@[2001:db8::3]:6230          | found brackets
          ICON PAIR --fence a=fence_apc,ip=192.0.2.9,username=u | found no `plug`
          ICON PAIR --fence a=fence_pve,ip=192.0.2.9,pve_node=h | the number of a virtual machine
          ICON PAIR --fence a=fence_heuristics_ping,level=2    | alone in a fencing level of `a`
          ICON PAIR --fence a=fence_crosslink --force          | alone in a fencing level of `a`
          ICON --node a,b --fence a=fence_heuristics_ping      | alone in a fencing level of `a`
          ICON --node a,b --watchdog                           | add `--witness NAME`
          ICON PAIR --interface eth0                           | also `--address`
          SERVICE --interface eth0:1                           | a network interface
          SERVICE --disk nas:/git --mount-point /srv           | `--fstype nfs`
          SERVICE --disk sdb --mount-point /srv                | /dev/disk/by-label/data
          proxy --node a,b --address 192.0.2.10/24 --check-url http://192.0.2.10/up | [check-asks-floating-address]
          ICON PAIR --node c --ipmi c=admin@192.0.2.201        | [fencing-same-target]
          ICON PAIR --address 192.0.2.201/24                   | [address-of-fencing-device]
          ICON PAIR --address 192.0.2.10                       | prefix length
          ICON PAIR --address 192.0.2.10/33                    | prefix length
          ICON PAIR --unit follower.service                    | the unit `follower` twice
          ICON PAIR --unit chain.target                        | a systemd service
          icon PAIR DATA --validator-address hunter22          | `hx` and 40 hexadecimal digits
          icon PAIR DATA                                       | found no `--validator-address`
          icon PAIR DATA --follower-key-file /follower.json    | found no `--validator-address`
          cometbft PAIR DATA --validator-address DIGITS        | found no `--follower-key-file`
          ICON PAIR --remote-signer                            | expected neither `--validator-address`
          icon PAIR --remote-signer                            | --data-directory
          cometbft PAIR --remote-signer --data-directory data  | an absolute path
          cometbft PAIR DATA --remote-signer --rpc-port 0      | a port from 1
          ethereum PAIR --force                                | found no `--watermark-program`
          ethereum PAIR --watermark-program write-watermark    | an absolute path
          ethereum PAIR --genesis-time 1606824023000           | in seconds
          proxy --node a,b --witness c --address 192.0.2.10/24 | no fencing device for `a`
          service PAIR --unit signer --address 192.0.2.10/24   | [signer-without-handover]
          service --unit web                                   | found no `--node`
          SERVICE --needs db                                   | `--needs` without `--add`
          SERVICE --on a,c                                     | found `c`, expected a node
          service PAIR --unit docker-compose.yml               | --unit compose:/srv/wiki
          service PAIR --unit compose:./wiki                   | the absolute path of a project's directory
          service PAIR --unit job.timer --address 192.0.2.10/24 | found a timer
          proxy PAIR --unit job.timer --address 192.0.2.10/24  | a systemd service
          SERVICE --drbd r0                                    | both `--drbd` and `--mount-point`
          SERVICE --drbd r0 --mount-point /srv --disk /dev/vdb | are not replicated
          service --unit web --node a,b --drbd r0 --mount-point /srv --force | no fencing device for `a`
          SERVICE --disk /dev/sdb                              | both `--disk` and `--mount-point`
          SERVICE --disk /dev/sdb --mount-point srv            | an absolute path
          SERVICE --check-url 127.0.0.1:80                     | a URL such as
          SERVICE --check-url http://me:hunter22@127.0.0.1/    | a secret in `--check-url`
          """)
  void badOptionsWriteNothing(String arguments, String cause) {
    String expanded =
        arguments
            .replace("PAIR", PAIR)
            .replace("SERVICE", SERVICE)
            .replace("ICON", "icon" + ValidatorOptions.ICON)
            .replace("DATA", "--data-directory /data")
            .replace("DIGITS", "0123456789".repeat(4));
    assertThat(init(expanded).expect(64)).contains(cause).doesNotContain("hunter22");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void textStaysTextAndTheSchemaExists() throws Exception {
    String text = "/srv/a: b, {c} #d \"e\" 'f' \\n $1 ${ip} é";
    CommandResult.run(
            "config init " + SERVICE,
            "--disk",
            "/dev/sdb",
            "--mount-point",
            text,
            "--output-dir",
            folder)
        .expect(0);
    String file = Files.readString(folder.resolve("cluster.yaml"));

    assertThat(
            ClusterFileReader.read(file, "cluster.yaml")
                .configuration()
                .resources()
                .get(0)
                .selfAndDescendants()
                .map(resource -> SettingSet.combine(resource.parameters()).get("directory")))
        .contains(text);
    String schema =
        file.lines().findFirst().orElseThrow().replace("# yaml-language-server: $schema=", "");
    assertThat(Path.of(URI.create(schema))).isRegularFile();
    CommandResult.run("test --strict", folder).expect(0);
  }

  @ParameterizedTest
  @CsvSource({
    "icon, hx, http://127.0.0.1:9000/admin/system",
    "cometbft, '', http://127.0.0.1:26657/status"
  })
  void validatorTakesItsAddressAndTheKeyFileOfItsFollower(String chain, String prefix, String url)
      throws Exception {
    String address = prefix + "0123456789".repeat(4);

    init(chain
            + PAIR
            + " --data-directory /data --follower-key-file /etc/follower.json --validator-address "
            + address)
        .expect(0);

    List<KeyEndpoint> endpoints =
        KeyEndpoint.in(ClusterFiles.read(folder.resolve("cluster.yaml")).configuration());
    assertThat(endpoints).hasSize(1);
    assertThat(endpoints.get(0).signer().key())
        .isEqualTo(new ValidatorKey(address, "/etc/follower.json"));
    assertThat(endpoints.get(0).signer().dataDirectory()).isEqualTo("/data");
    assertThat(endpoints.get(0).request().settings()).containsEntry("http", url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"icon --data-directory /data", "ethereum"})
  void remoteSignerReplacesTheOtherProtections(String kind) {
    init(kind + PAIR + " --remote-signer").expect(0);

    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("x-drover-remote-signer: true")
        .doesNotContain("validator-address", "watermark");
  }

  @Test
  void devicesOfTwoPowerSuppliesShareALevel() {
    String outlet = " --fence a=fence_apc,username=apc,plug=1,level=2,ip=";
    init(SERVICE + outlet + "192.0.2.211" + outlet + "192.0.2.212").expect(0);

    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("level: 1, devices: [fence-a]", "level: 2, devices: [fence2-a, fence3-a]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --disk UUID=3e6b-e9de --mount-point /srv             | device: /dev/disk/by-uuid/3e6b-e9de
          --disk nas:/git --mount-point /srv --fstype nfs      | nas:/git
          --interface eth0                                     | nic: eth0
          --witness c --watchdog                               | {node: a, level: 2, devices: [watchdog]}
          --fence a=fence_pve,ip=192.0.2.9,pve_node=h,plug=101 | secrets/fence2-a.password
          """)
  void optionsReachTheFile(String options, String text) {
    init(SERVICE + " " + options).expect(0);

    assertThat(folder.resolve("cluster.yaml")).content().contains(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --unit nginx --address 192.0.2.10/24 | x-drover-answers-at: http://192.0.2.10:80/
          --unit nginx | nginx -t
          --unit web --address 192.0.2.10/24 --check-url http://localhost:3000/up | at: http://192.0.2.10:3000/up
          --unit web --address 2001:db8::10/64 --check-url https://localhost/up | [2001:db8::10]:443
          """)
  void serviceIsExaminedAndAskedWhereThatIsKnown(String options, String text) {
    init("service " + options + PAIR).expect(0);

    assertThat(folder.resolve("cluster.yaml")).content().contains(text);
  }

  @Test
  void errorsOfTheConfigurationCheckAreNotMaskedAsSecrets() throws Exception {
    init("service --unit nginx" + PAIR).expect(0);
    String file = Files.readString(folder.resolve("cluster.yaml"));
    CheckConfig check =
        CheckConfig.allIn(ClusterFileReader.read(file, "cluster.yaml").configuration())
            .findFirst()
            .orElseThrow();
    String error = "[emerg] unknown directive in /etc/nginx/nginx.conf";

    assertThat(Secrets.ofCommand(check.settings().get("command")).maskText(error)).isEqualTo(error);
  }

  @Test
  void heuristicPrecedesThePowerDeviceOfEachLevel() {
    init(SERVICE
            + " --fence a=fence_heuristics_ping,ping_targets=192.0.2.254"
            + " --fence a=fence_apc,ip=192.0.2.211,username=apc,plug=1")
        .expect(0);

    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains(
            "level: 1, devices: [fence2-a, fence-a]", "level: 2, devices: [fence2-a, fence3-a]")
        .doesNotContain("level: 3");
  }

  @Test
  void warnsOfWhatItCannotEnsure() {
    String output =
        init("service --unit web --address 192.0.2.10/32 --node a,b --fence b=fence_unheard_of"
                + " --fence a=fence_virsh,ip=192.0.2.50,username=root,plug=vm1")
            .expect(0);

    assertThat(output)
        .containsIgnoringWhitespaces("[fencing-needs-host]")
        .containsIgnoringWhitespaces("the parameters of fence_unheard_of were not checked")
        .containsIgnoringWhitespaces("again with `--interface`");
    CommandResult.run("cluster verify --strict", folder.resolve("cluster.yaml")).expect(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster.yaml", "cluster.feature", "secrets/fence-b.password"})
  void notEvenADanglingLinkIsOverwritten(String name) throws IOException {
    Files.createDirectory(folder.resolve("secrets"));
    Files.createSymbolicLink(folder.resolve(name), folder.resolve("target"));

    assertThat(initWithPasswords("one\ntwo\n").expect(73))
        .contains(name + ": already exists\nhint: ");
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile)).isEmpty();
    }
  }

  @Test
  void passwordsAreOnlyInPrivateFiles() throws IOException {
    assertThat(initWithPasswords("hunter22\r\n hunter: 23").expect(0)).doesNotContain("hunter");
    Path secret = folder.resolve("secrets/fence-a.password");

    assertThat(Files.readString(secret)).isEqualTo("hunter22\n");
    assertThat(secret.resolveSibling("fence-b.password")).hasContent(" hunter: 23");
    assertThat(Files.getPosixFilePermissions(secret))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(Files.getPosixFilePermissions(secret.getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("secret-file:" + secret)
        .doesNotContain("hunter");
  }

  @Test
  void missingPasswordWritesNothing() {
    assertThat(initWithPasswords("one\n").expect(64))
        .contains("no valid secret for `fence-b.password`");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void failedWriteLeavesNoFiles() throws IOException {
    Files.createFile(folder.resolve("secrets"));

    initWithPasswords("one\ntwo\n").expect(73);
    assertThat(folder.toFile().list()).containsExactly("secrets");
  }

  private CommandResult init(String arguments) {
    return CommandResult.run(
        "config init " + arguments,
        "--output-dir",
        folder,
        "--secrets-dir",
        folder.resolve("secrets"));
  }

  private CommandResult initWithPasswords(String input) {
    InputStream former = System.in;
    System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
    try {
      return init(SERVICE + " --force --ask-passwords");
    } finally {
      System.setIn(former);
    }
  }
}
