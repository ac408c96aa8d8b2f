package dev.drover.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.transport.peer.SiteConfiguration;
import java.io.File;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Compares the service file for firewalld with the ports that nodes use. */
class FirewalldServiceTest {
  @Test
  void opensExactlyTheDefaultPortsThatRequireACertificate() throws Exception {
    NodeList ports =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(new File("packaging/firewalld-service.xml"))
            .getElementsByTagName("port");

    assertThat(IntStream.range(0, ports.getLength()).mapToObj(i -> (Element) ports.item(i)))
        .map(port -> port.getAttribute("port") + "/" + port.getAttribute("protocol"))
        .containsExactly(
            SiteConfiguration.DEFAULT_PORT + "/tcp",
            SiteConfiguration.DEFAULT_REPLICATION_PORT + "/tcp");
  }
}
