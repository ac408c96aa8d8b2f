package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads where a service has its data: on a shared disk, or on one that DRBD replicates. */
final class DiskOptions {
  private static final String DRBD = "--drbd";

  @Option(
      names = "--disk",
      paramLabel = "DEVICE",
      description =
          "A shared disk with the service's data, such as /dev/disk/by-label/data, UUID=ID or HOST:/PATH. With --drbd, DRBD's device (default: /dev/drbd/by-res/RESOURCE/0).")
  private @Nullable String disk;

  @Option(
      names = DRBD,
      paramLabel = "RESOURCE",
      description =
          "A DRBD resource, which replicates the service's data between the disks of two nodes.")
  private @Nullable String drbdResource;

  @Option(
      names = "--mount-point",
      paramLabel = "DIR",
      description = "Where the active node mounts the disk.")
  private @Nullable String mountPoint;

  @Option(
      names = "--fstype",
      paramLabel = "TYPE",
      description = "The file system on the disk (default: ext4).")
  private @Nullable String fileSystem;

  boolean isReplicated() {
    return drbdResource != null;
  }

  /**
   * Adds the disk, if there is one.
   *
   * @return what the operator must do for it
   */
  List<String> addTo(TemplateValues values, StarterNames names) {
    if (disk == null && drbdResource == null && mountPoint == null && fileSystem == null) {
      return List.of();
    }
    String type = OptionValues.name("--fstype", Objects.requireNonNullElse(fileSystem, "ext4"));
    if (mountPoint != null) {
      values
          .put("mount-point", OptionValues.absolutePath("--mount-point", mountPoint))
          .put("fstype", type);
      if (drbdResource != null) {
        return addReplicatedDisk(values, names, drbdResource);
      }
      if (disk != null) {
        values.put("files", names.part("disk")).put("device", SharedDisk.parse(disk, type));
        values.setFlag("shared-disk");
        return List.of("On every node, unmount the shared disk, and remove it from /etc/fstab.");
      }
    }
    throw new UsageException(
        "found an incomplete disk, expected both `%s` and `--mount-point`"
            .formatted(isReplicated() ? DRBD : "--disk"));
  }

  private List<String> addReplicatedDisk(
      TemplateValues values, StarterNames names, String resource) {
    if (!resource.matches("\\w[\\w.-]{0,63}") || resource.endsWith(".res")) {
      throw OptionValues.invalid(DRBD, resource, "the name of a DRBD resource, such as r0");
    }
    if (disk != null && !disk.matches("/dev/drbd[\\w./-]+")) {
      throw OptionValues.invalid(
          "--disk",
          disk,
          "DRBD's device, such as /dev/drbd0, because writes to the disk below it are not replicated");
    }
    values
        .put("drbd", resource)
        .put("disk", names.part("disk"))
        .put("promoted-once", names.part("disk"))
        .put("disk-clone", names.part("disk-clone"))
        .put("files", names.part("files"))
        .put("device", Objects.requireNonNullElse(disk, "/dev/drbd/by-res/" + resource + "/0"))
        .put("handlers-ban", "drbd-fence-by-handler-" + resource)
        .put("outdated", "drbd-outdated-" + resource);
    return List.of(
        "Create the DRBD resource %s with its two handlers, without which a failover can lose writes: see %s"
            .formatted(resource, StarterCommand.manual("drbd.md")));
  }
}
