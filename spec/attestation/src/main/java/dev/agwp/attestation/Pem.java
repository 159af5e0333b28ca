package dev.agwp.attestation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads keys and certificates in PEM format. Text outside the requested blocks, such as a byte order mark or another block, is ignored. */
public final class Pem {
  private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});
  /** Also matches a truncated block, so that it is reported. */
  private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN [A-Z0-9 ]*(CERTIFICATE|PKCS7)-----[^-]*(-----END [A-Z0-9 ]+-----)?");

  private Pem() {}

  static String text(String name, byte[] content) {
    return "-----BEGIN " + name + "-----\n" + LINES.encodeToString(content) + "\n-----END " + name + "-----\n";
  }

  /**
   * Returns the content of the only block with this name, such as {@code PRIVATE KEY}.
   *
   * @throws IllegalArgumentException if there is no such block, or more than one, or if it is not base64
   */
  public static byte[] block(String name, String pem) {
    List<byte[]> blocks = blocks(name, pem);
    if (blocks.size() != 1) {
      throw new IllegalArgumentException(blocks.isEmpty() ? "not a PEM file with a block BEGIN " + name
          : "more than one block BEGIN " + name + "; use a separate file for each key");
    }
    return blocks.get(0);
  }

  /**
   * Returns the content of each block with this name.
   *
   * @throws IllegalArgumentException if one of them is not base64
   */
  public static List<byte[]> blocks(String name, String pem) {
    Pattern block = Pattern.compile("-----BEGIN (" + Pattern.quote(name) + ")-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
    try {
      return block.matcher(pem).results().map(found -> Base64.getDecoder().decode(found.group(2).replaceAll("\\s", ""))).toList();
    } catch (IllegalArgumentException notBase64) {
      throw new IllegalArgumentException("the block BEGIN " + name + " is not base64", notBase64);
    }
  }

  /**
   * Returns the certificates of a PEM or DER file, in order.
   *
   * @throws CertificateException if the file is not empty and has no certificate, or a malformed one
   */
  public static List<X509Certificate> certificates(byte[] file) throws CertificateException {
    // The JDK fails on a key between certificates, and misses a certificate after a byte order mark.
    String blocks = CERTIFICATE.matcher(new String(file, ISO_8859_1)).results().map(MatchResult::group).collect(joining("\n"));
    byte[] encoded = blocks.isEmpty() ? file : blocks.getBytes(ISO_8859_1);
    return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(encoded))
        .stream().map(X509Certificate.class::cast).toList();
  }
}
