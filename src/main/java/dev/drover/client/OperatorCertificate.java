package dev.drover.client;

import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.CertificatePeriod;
import dev.drover.transport.tls.PemReader;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Tells an operator when the time is, or will be, the reason that members reject its commands. */
public final class OperatorCertificate {
  private static final Duration NOTICE = Duration.ofDays(30);

  private static final String RENEWAL =
      "run `drover cluster renew --node %s --directory DIR` where the cluster directory is kept, and copy the new files";

  private OperatorCertificate() {}

  /** Returns whether an operator's certificate expires. That of a node's operator does not. */
  public static boolean expires(SiteConfiguration operator) {
    return !operator.nodeList().hasOperator(operator.identity());
  }

  /** Returns a warning if the certificate expires within 30 days. */
  public static Optional<String> findWarning(SiteConfiguration operator, Instant now) {
    if (!expires(operator)) {
      return Optional.empty();
    }
    Path file = operator.tls().certificate();
    CertificatePeriod period;
    try {
      period =
          CertificatePeriod.of(PemReader.parseCertificates(file, PemReader.readFile(file)).get(0));
    } catch (IOException | GeneralSecurityException reportedWhenConnecting) {
      return Optional.empty();
    }
    if (period.hasEnded(now) || !period.hasEnded(now.plus(NOTICE))) {
      return Optional.empty();
    }
    return Optional.of(
        "the certificate of the operator `%s` expires at %s%nhint: %s"
            .formatted(operator.node(), period.end(), describeRenewal(operator)));
  }

  /** Returns the lines that explain why members end the TLS handshake with this operator. */
  static String explainRejection(
      SiteConfiguration operator, CertificatePeriod period, Instant now) {
    String subject = "the certificate of the operator `%s`".formatted(operator.node());
    try {
      period.checkBegun(subject, now);
      if (expires(operator)) {
        period.checkNotEnded(subject, now);
      }
    } catch (CertificateException invalid) {
      String hint =
          period.hasBegun(now)
              ? "if that is the right time, " + describeRenewal(operator)
              : "compare the clocks of the members and of the machine that issued the certificate";
      return invalid.getMessage() + "\nhint: " + hint;
    }
    return "%s was rejected; it is valid from %s%s, and the clock of this machine shows %s%nhint: check the clocks of the members, and that `--site` names the right cluster"
        .formatted(
            subject,
            period.start(),
            expires(operator) ? " until " + period.end() : "",
            now.truncatedTo(ChronoUnit.SECONDS));
  }

  /** The directory of the first operator has its name, and that of each other one a prefix. */
  private static String describeRenewal(SiteConfiguration operator) {
    String name = operator.node();
    return RENEWAL.formatted(name.equals("operator") ? name : "operator-" + name);
  }
}
