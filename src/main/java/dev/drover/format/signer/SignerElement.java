package dev.drover.format.signer;

import dev.drover.format.InputException;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.signer.FollowerTrial;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.signer.SignerRecord.Presence;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes and reads the records of signers in the element for the memory of a cluster. */
public final class SignerElement {
  private static final String NAME = "signer";
  private static final String KEEPS_REBOOTS = "keeps-reboots";

  /** Reads an attribute as a whole number, and reports an invalid one. */
  public interface NumberReader {
    long read(XmlElement element, String attribute, long defaultValue) throws InputException;
  }

  private SignerElement() {}

  public static void write(XmlElement memory, String resource, SignerRecord record) {
    XmlElement signer =
        memory
            .add(NAME)
            .with("primitive", resource)
            .with("unknown-until-ms", record.unknownUntil())
            .with("owner", record.owner())
            .with("skipped-on", record.skippedOn());
    record.presences().forEach((node, presence) -> signer.add(nameOf(presence)).with("host", node));
    record
        .ends()
        .forEach((node, time) -> signer.add("ended").with("host", node).with("at-ms", time));
    record
        .blockTimes()
        .forEach((node, time) -> signer.add("block").with("host", node).with("at-ms", time));
    record.followerTrials().forEach((node, trial) -> writeTrial(signer, node, trial));
    Map<String, Long> reboots = record.reboots();
    if (reboots != null) {
      signer.with(KEEPS_REBOOTS, "true");
      reboots.forEach(
          (node, time) -> signer.add("rebooted").with("host", node).with("at-ms", time));
    }
  }

  private static void writeTrial(XmlElement signer, String node, FollowerTrial trial) {
    signer
        .add(nameOf(trial.reception()))
        .with("host", node)
        .with("current", trial.isCurrent() ? "true" : null)
        .with("since-ms", trial.since())
        .with("block-ms", trial.blockTime())
        .with("block-since-ms", trial.blockSince());
  }

  private static Map<String, FollowerTrial> readTrials(NumberReader numbers, XmlElement signer)
      throws InputException {
    Map<String, FollowerTrial> trials = new TreeMap<>();
    for (FollowerTrial.Reception reception : FollowerTrial.Reception.values()) {
      for (XmlElement each : signer.children(nameOf(reception)).toList()) {
        trials.put(
            each.get("host", ""),
            new FollowerTrial(
                each.get("current") != null,
                reception,
                numbers.read(each, "since-ms", 0),
                numbers.read(each, "block-ms", 0),
                numbers.read(each, "block-since-ms", 0)));
      }
    }
    return trials;
  }

  public static Map<String, SignerRecord> readAll(NumberReader numbers, XmlElement memory)
      throws InputException {
    Map<String, SignerRecord> records = new TreeMap<>();
    for (XmlElement signer : memory.children(NAME).toList()) {
      Map<String, Presence> presences = new TreeMap<>();
      for (Presence presence : Presence.values()) {
        signer
            .children(nameOf(presence))
            .forEach(each -> presences.put(each.get("host", ""), presence));
      }
      records.put(
          signer.get("primitive", ""),
          new SignerRecord(
              numbers.read(signer, "unknown-until-ms", 0),
              signer.get("owner"),
              presences,
              readTimes(numbers, signer, "ended"),
              readTimes(numbers, signer, "block"),
              signer.get("skipped-on"),
              signer.get(KEEPS_REBOOTS) == null ? null : readTimes(numbers, signer, "rebooted"),
              null,
              readTrials(numbers, signer)));
    }
    return records;
  }

  private static Map<String, Long> readTimes(NumberReader numbers, XmlElement signer, String name)
      throws InputException {
    Map<String, Long> times = new TreeMap<>();
    for (XmlElement each : signer.children(name).toList()) {
      times.put(each.get("host", ""), numbers.read(each, "at-ms", 0));
    }
    return times;
  }

  private static String nameOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
