package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.signer.SignerRecord.Presence;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes and reads the records of signers in a {@link MemoryElement}. */
final class SignerElement {
  private static final String NAME = "signer";
  private static final String KEEPS_REBOOTS = "keeps-reboots";

  private SignerElement() {}

  static void write(XmlElement memory, String resource, SignerRecord record) {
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
    Map<String, Long> reboots = record.reboots();
    if (reboots != null) {
      signer.with(KEEPS_REBOOTS, "true");
      reboots.forEach(
          (node, time) -> signer.add("rebooted").with("host", node).with("at-ms", time));
    }
  }

  static Map<String, SignerRecord> readAll(CibDocument document, XmlElement memory)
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
              document.number(signer, "unknown-until-ms", 0),
              signer.get("owner"),
              presences,
              readTimes(document, signer, "ended"),
              readTimes(document, signer, "block"),
              signer.get("skipped-on"),
              signer.get(KEEPS_REBOOTS) == null ? null : readTimes(document, signer, "rebooted")));
    }
    return records;
  }

  private static Map<String, Long> readTimes(CibDocument document, XmlElement signer, String name)
      throws InputException {
    Map<String, Long> times = new TreeMap<>();
    for (XmlElement each : signer.children(name).toList()) {
      times.put(each.get("host", ""), document.number(each, "at-ms", 0));
    }
    return times;
  }

  private static String nameOf(Presence presence) {
    return presence.name().toLowerCase(Locale.ROOT);
  }
}
