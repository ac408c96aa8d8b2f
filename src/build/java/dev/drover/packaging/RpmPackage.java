package dev.drover.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.BuilderOptions;
import org.eclipse.packager.rpm.build.DigestAlgorithm;
import org.eclipse.packager.rpm.build.RpmBuilder;
import org.eclipse.packager.rpm.deps.RpmDependencyFlags;

/**
 * Writes the RPM from the staged files, without {@code rpmbuild}. Maven's plugin for this library
 * cannot take the modes and links of files from a directory.
 */
public final class RpmPackage {
  private static final String SHELL = "/bin/sh";

  private static final List<String> REQUIRED =
      List.of(
          // Only the default Java provides `java-headless`, and it is too old on RHEL 8 and 9.
          "(java-17-headless or java-21-headless or java-25-headless)",
          // Its package is `shadow-utils` on RHEL, and `shadow` on SUSE.
          "/usr/sbin/useradd",
          "coreutils",
          "sed",
          "systemd",
          "util-linux");

  private static final List<String> RECOMMENDED =
      List.of(
          "fence-agents-all",
          // It only owns a directory, so a distribution without it can install Drover, too.
          "firewalld-filesystem",
          "ipmitool",
          "resource-agents");

  private RpmPackage() {}

  /**
   * Writes the package.
   *
   * @param args the directory with {@code root} and {@code control}, the output directory, Drover's
   *     version, and the time of all files
   */
  public static void main(String[] args) throws IOException {
    Path staged = Path.of(args[0]);
    RpmVersion version = toRpmVersion(args[2]);
    Instant time = Instant.parse(args[3]);
    Path file = Path.of(args[1], "drover-" + version + ".noarch.rpm");
    Files.deleteIfExists(file);

    BuilderOptions options = new BuilderOptions();
    options.setFileDigestAlgorithm(DigestAlgorithm.SHA256);
    try (RpmBuilder rpm = new RpmBuilder("drover", version, "noarch", file, options)) {
      describe(rpm.getInformation(), version);
      rpm.setHeaderCustomizer(
          header -> header.putInt(RpmTag.BUILDTIME, (int) time.getEpochSecond()));
      addDependencies(rpm);
      addScripts(rpm, staged.resolve("control"));
      new RpmFiles(staged.resolve("root"), time).addTo(rpm.newContext());
      rpm.build();
    }
  }

  /**
   * Makes a snapshot {@code VERSION-0.snapshot}, which is older than the release {@code VERSION-1}.
   */
  private static RpmVersion toRpmVersion(String version) {
    String release = version.endsWith("-SNAPSHOT") ? "0.snapshot" : "1";
    return new RpmVersion(version.replace("-SNAPSHOT", ""), release);
  }

  private static void describe(RpmBuilder.PackageInformation information, RpmVersion version) {
    information.setSummary("Cluster manager whose decisions are rules");
    information.setDescription(
        """
        Drover keeps services running on a small group of machines. It decides what
        runs where, in which order, and which machine must be fenced first. It reads
        its own YAML files and the CIB of Pacemaker, and runs the same resource agents
        and fence agents.\
        """);
    information.setLicense("Apache-2.0");
    information.setPackager("The Drover developers <developers@drover.invalid>");
    // Tools take a package without this name for a source package.
    information.setSourcePackage("drover-" + version + ".src.rpm");
  }

  private static void addDependencies(RpmBuilder rpm) {
    REQUIRED.forEach(name -> rpm.addRequirement(name, ""));
    rpm.addRequirement(
        "rpmlib(RichDependencies)",
        "4.12.0-1",
        RpmDependencyFlags.RPMLIB,
        RpmDependencyFlags.LESS,
        RpmDependencyFlags.EQUAL);
    RECOMMENDED.forEach(name -> rpm.addRecommends(name, ""));
  }

  private static void addScripts(RpmBuilder rpm, Path scripts) throws IOException {
    rpm.setPreInstallationScript(SHELL, Files.readString(scripts.resolve("pre")));
    rpm.setPostInstallationScript(SHELL, Files.readString(scripts.resolve("post")));
    rpm.setPreRemoveScript(SHELL, Files.readString(scripts.resolve("preun")));
    rpm.setPostRemoveScript(SHELL, Files.readString(scripts.resolve("postun")));
    rpm.setPostTransactionScript(SHELL, Files.readString(scripts.resolve("posttrans")));
  }
}
