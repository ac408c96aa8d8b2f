package dev.drover.transport.peer;

import dev.drover.format.Prose;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the members of a site file. Each name has either addresses or a map with more settings. */
final class MemberListReader {
  private static final List<String> KEYS = List.of("addresses", "replication", "witness");

  private final ProblemCollector problemCollector;
  private final Map<Address, String> ownerByAddress = new HashMap<>();

  MemberListReader(ProblemCollector problemCollector) {
    this.problemCollector = problemCollector;
  }

  /** Reads all members. The result is complete only if no problem was added. */
  List<SiteConfiguration.Member> read(YamlNode node) {
    MapReader membersReader = MapReader.openWithAnyKeys(node, "members", problemCollector);
    List<SiteConfiguration.Member> members = new ArrayList<>();
    membersReader
        .entries()
        .forEach((name, field) -> readMember(membersReader, name, field).ifPresent(members::add));
    boolean isMap = node instanceof YamlNode.Mapping;
    if (membersReader.entries().size() > SiteConfiguration.MAX_MEMBERS) {
      problemCollector.add(
          node.position(),
          new Prose(members.size() + " members"),
          "at most " + SiteConfiguration.MAX_MEMBERS);
    } else if (isMap && membersReader.entries().isEmpty()) {
      problemCollector.add(node.position(), new Prose("no members"), "at least one");
    } else if (!members.isEmpty()
        && members.stream().allMatch(SiteConfiguration.Member::isWitness)) {
      problemCollector.add(
          node.position(),
          new Prose("only witnesses"),
          "at least one member that can run resources");
    }
    return members;
  }

  private Optional<SiteConfiguration.Member> readMember(
      MapReader membersReader, String name, YamlNode.Entry field) {
    if (!PeerIdentity.isValidName(name)) {
      problemCollector.add(field.keyPosition(), name, PeerIdentity.NAME_RULE);
    }
    YamlNode value = field.value();
    boolean hasDetails = value instanceof YamlNode.Mapping;
    MapReader mapReader =
        hasDetails ? MapReader.open(value, "a member", KEYS, problemCollector) : membersReader;
    YamlNode addressesNode = hasDetails ? mapReader.requiredNode("addresses") : value;
    if (addressesNode instanceof YamlNode.Mapping) {
      // a missing key was reported before
      if (mapReader.hasKey("addresses")) {
        problemCollector.add(addressesNode, "an address or a list of addresses");
      }
      return Optional.empty();
    }
    List<Address> addresses =
        AddressReader.readList(
            mapReader,
            addressesNode,
            "addresses",
            SiteConfiguration.DEFAULT_PORT,
            SiteConfiguration.MAX_LINKS,
            problemCollector);
    if (addresses.isEmpty()) {
      if (addressesNode instanceof YamlNode.Sequence list && list.items().isEmpty()) {
        problemCollector.add(addressesNode.position(), new Prose("no addresses"), "at least one");
      }
      return Optional.empty();
    }
    Address defaultAddress =
        new Address(addresses.get(0).host(), SiteConfiguration.DEFAULT_REPLICATION_PORT);
    Address replicationAddress =
        hasDetails
            ? AddressReader.readOne(mapReader, "replication", defaultAddress, problemCollector)
            : defaultAddress;
    Set<Address> ownAddresses = new LinkedHashSet<>(addresses);
    if (!ownAddresses.add(replicationAddress)) {
      problemCollector.add(
          hasDetails ? mapReader.valuePosition("replication") : addressesNode.position(),
          replicationAddress.toString(),
          "different addresses for replication and messages");
    }
    ownAddresses.forEach(address -> reserveAddress(address, name, addressesNode.position()));
    return Optional.of(
        new SiteConfiguration.Member(
            name,
            addresses,
            replicationAddress,
            hasDetails && mapReader.booleanValue("witness", false)));
  }

  /** Reports an address that another member already uses. */
  private void reserveAddress(Address address, String name, TextPosition textPosition) {
    String owner = ownerByAddress.putIfAbsent(address, name);
    if (owner != null) {
      problemCollector.add(
          textPosition,
          address.toString(),
          "an address that differs from those of `" + owner + "`");
    }
  }
}
