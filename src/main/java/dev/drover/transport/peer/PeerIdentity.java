package dev.drover.transport.peer;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The cluster, role and name that a certificate proves. Names have 1 to 63 characters of {@code A-Z
 * a-z 0-9 . _ -} and begin with one of {@code A-Z a-z 0-9}, so they are safe in paths and log
 * lines.
 *
 * @param role what the holder may do in the cluster
 * @param name name of the node or operator
 */
public record PeerIdentity(String cluster, PeerRole role, String name) {
  /** The type of an alternative name that is a URI (RFC 5280). */
  private static final Integer URI_NAME_TYPE = 6;

  /** The beginning of every identity. */
  public static final String URI_PREFIX = "drover://";

  public static final int MAX_NAME_LENGTH = 63;

  /** The rule for names, which completes a sentence that begins with "expected". */
  public static final String NAME_RULE =
      "1 to " + MAX_NAME_LENGTH + " letters, digits, dots, underscores or dashes";

  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0," + (MAX_NAME_LENGTH - 1) + "}";
  private static final Pattern VALID_NAME = Pattern.compile(NAME);
  private static final Pattern URI =
      Pattern.compile(URI_PREFIX + "(" + NAME + ")/([a-z]+)/(" + NAME + ")");

  /**
   * Checks the names.
   *
   * @throws IllegalArgumentException if a name is invalid
   */
  public PeerIdentity {
    checkName("cluster", cluster);
    checkName("node", name);
  }

  /** Returns the identity as certificates contain it: {@code drover://CLUSTER/ROLE/NAME}. */
  public String uri() {
    return URI_PREFIX + cluster + "/" + role.text() + "/" + name;
  }

  /** Parses the result of {@link #uri()}. Returns empty for any other text. */
  public static Optional<PeerIdentity> parse(String uri) {
    Matcher parts = URI.matcher(uri);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return PeerRole.parse(parts.group(2))
        .map(role -> new PeerIdentity(parts.group(1), role, parts.group(3)));
  }

  /**
   * Checks the name of a cluster or node.
   *
   * @throws IllegalArgumentException if the name is invalid; the message quotes it
   */
  public static void checkName(String what, String name) {
    if (!isValidName(name)) {
      throw new IllegalArgumentException(what + " `" + name + "`: expected " + NAME_RULE);
    }
  }

  /** Checks whether a cluster or node can have this name. */
  public static boolean isValidName(String name) {
    return VALID_NAME.matcher(name).matches();
  }

  /**
   * Reads the identity of the remote side of a TLS session.
   *
   * @throws SSLPeerUnverifiedException if the remote side has not sent a certificate
   * @throws CertificateParsingException if its certificate does not have exactly one identity
   */
  public static PeerIdentity ofRemote(SSLSession session)
      throws SSLPeerUnverifiedException, CertificateParsingException {
    return of((X509Certificate) session.getPeerCertificates()[0]);
  }

  /**
   * Reads the identity from a certificate's alternative names. A certificate with two identities is
   * invalid, so that no node can choose between two identities.
   *
   * @throws CertificateParsingException if the certificate does not have exactly one identity
   */
  public static PeerIdentity of(X509Certificate certificate) throws CertificateParsingException {
    // A scheme may be in upper or lower case (RFC 3986).
    List<String> uris =
        alternativeNames(certificate, Set.of(URI_NAME_TYPE)).stream()
            .filter(uri -> uri.toLowerCase(Locale.ROOT).startsWith(URI_PREFIX))
            .toList();
    if (uris.size() != 1) {
      throw new CertificateParsingException(
          "identities in the certificate: " + uris + ", expected one");
    }
    return PeerIdentity.parse(uris.get(0))
        .orElseThrow(() ->
            new CertificateParsingException(
                "`" + uris.get(0) + "` is not the identity of a node or operator"));
  }

  /** Returns the alternative names of a certificate that have one of these X.509 types. */
  public static List<String> alternativeNames(X509Certificate certificate, Set<Integer> types)
      throws CertificateParsingException {
    return Stream.ofNullable(certificate.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .filter(name -> name.get(0) instanceof Integer type && types.contains(type))
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }
}
