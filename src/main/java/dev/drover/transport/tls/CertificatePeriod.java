package dev.drover.transport.tls;

import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The time in which a certificate says that it is valid. Its errors name the clock. */
public record CertificatePeriod(Instant start, Instant end) {
  public static CertificatePeriod of(X509Certificate certificate) {
    return new CertificatePeriod(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  public boolean hasBegun(Instant now) {
    return !now.isBefore(start);
  }

  public boolean hasEnded(Instant now) {
    return now.isAfter(end);
  }

  /**
   * Checks that the period has begun.
   *
   * @param subject names the certificate in the message
   */
  public void checkBegun(String subject, Instant now) throws CertificateException {
    if (!hasBegun(now)) {
      throw new CertificateNotYetValidException(
          "%s is not valid before %s, and %s".formatted(subject, start, describeClock(now)));
    }
  }

  /**
   * Checks that the period has not ended.
   *
   * @param subject names the certificate in the message
   */
  public void checkNotEnded(String subject, Instant now) throws CertificateException {
    if (hasEnded(now)) {
      throw new CertificateExpiredException(
          "%s expired at %s, and %s".formatted(subject, end, describeClock(now)));
    }
  }

  private static String describeClock(Instant now) {
    return "the clock of this machine shows " + now.truncatedTo(ChronoUnit.SECONDS);
  }
}
