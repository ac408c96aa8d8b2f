package dev.drover.transport.pki;

import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/** Adds X.509 extensions to certificates, and reads their alternative names. */
final class CertificateExtensions {
  private CertificateExtensions() {}

  /**
   * Adds the extensions of an authority. It may issue certificates to nodes, but not to other
   * authorities.
   */
  static void addForAuthority(X509v3CertificateBuilder certificate, PublicKey key, GeneralName name)
      throws GeneralSecurityException {
    try {
      certificate
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
          .addExtension(
              Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
          .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(name))
          .addExtension(
              Extension.subjectKeyIdentifier,
              false,
              new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    } catch (CertIOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds the extensions of a node. It may authenticate as client and server, and issue nothing. */
  static void addForNode(
      X509v3CertificateBuilder certificate,
      PublicKey key,
      X509Certificate authority,
      List<GeneralName> names)
      throws GeneralSecurityException {
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    try {
      certificate
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
          .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
          .addExtension(
              Extension.extendedKeyUsage,
              false,
              new ExtendedKeyUsage(
                  new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                  }))
          .addExtension(
              Extension.subjectAlternativeName,
              false,
              new GeneralNames(names.toArray(GeneralName[]::new)))
          .addExtension(
              Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key))
          .addExtension(
              Extension.authorityKeyIdentifier,
              false,
              identifiers.createAuthorityKeyIdentifier(authority.getPublicKey()));
    } catch (CertIOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Converts an IP address or DNS name. */
  static GeneralName toGeneralName(String address) {
    if (!Address.isHost(address)) {
      throw new IllegalArgumentException("`" + address + "`: expected a DNS name or an IP address");
    }
    if (!Address.isIp(address)) {
      return new GeneralName(GeneralName.dNSName, address);
    }
    try {
      byte[] bytes = InetAddress.getByName(address).getAddress();
      return new GeneralName(GeneralName.iPAddress, new DEROctetString(bytes));
    } catch (UnknownHostException notAnAddress) {
      throw new IllegalArgumentException(notAnAddress);
    }
  }

  /** Returns the URIs among a certificate's alternative names. */
  static List<String> uris(X509Certificate certificate) throws CertificateParsingException {
    return PeerIdentity.alternativeNames(
        certificate, Set.of(GeneralName.uniformResourceIdentifier));
  }

  /** Returns the DNS names and IP addresses among a certificate's alternative names. */
  static List<String> addresses(X509Certificate certificate) throws CertificateParsingException {
    return PeerIdentity.alternativeNames(
        certificate, Set.of(GeneralName.dNSName, GeneralName.iPAddress));
  }
}
