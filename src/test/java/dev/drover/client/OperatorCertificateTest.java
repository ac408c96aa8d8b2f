package dev.drover.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.tls.CertificatePeriod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OperatorCertificateTest {
  /** The command cannot see the clock of a member, and TLS gives no reason. */
  @Test
  void rejectionOfAValidCertificatePointsToTheClocksOfTheMembers() throws Exception {
    SiteConfiguration site =
        SiteFileReader.read(
            """
            cluster: shop
            node: ann
            role: operator
            data: .
            members: {a: {addresses: [127.0.0.1]}}
            tls: {authority: authority.pem, certificate: ann.pem, key: ann.key}
            """,
            "site.yaml",
            Path.of(""));
    Instant start = Instant.parse("2026-01-31T12:00:00Z");
    CertificatePeriod period = new CertificatePeriod(start, start.plus(Duration.ofDays(1)));
    assertThat(OperatorCertificate.explainRejection(site, period, start.plusSeconds(600)))
        .contains("valid from 2026-01-31T12:00:00Z until 2026-02-01T12:00:00Z")
        .contains("the clock of this machine shows 2026-01-31T12:10:00Z")
        .contains("hint: check the clocks of the members");
  }
}
