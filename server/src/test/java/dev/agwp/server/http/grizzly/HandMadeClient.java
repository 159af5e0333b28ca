package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Just enough of TLS 1.3 (RFC 8446; X25519 and AES-128-GCM) to send what no library would. It believes any server. */
final class HandMadeClient implements Closeable {
  static final int ALERT = 21;
  static final int HANDSHAKE = 22;
  static final int DATA = 23;

  private static final int CHANGE_CIPHER_SPEC = 20;
  private static final int CLIENT_HELLO = 1;
  private static final int CERTIFICATE = 11;
  private static final int FINISHED = 20;
  private static final int KEY_UPDATE = 24;
  private static final int KEY_BYTES = 32;
  private static final HexFormat HEX = HexFormat.of();
  /** What X.509 has before the bytes of a key of X25519. */
  private static final byte[] BEFORE_KEY = HEX.parseHex("302a300506032b656e032100");
  private static final byte[] NONE = {};

  private final Socket socket;
  private final DataInputStream from;
  private final ByteArrayOutputStream transcript = new ByteArrayOutputStream();
  private final byte[] ownDataSecret;
  private final byte[] serversDataSecret;
  private Keys own;
  private Keys servers;

  /** Goes as far as the server's Finished. */
  HandMadeClient(URI server) throws IOException, GeneralSecurityException {
    socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout(20_000);
    from = new DataInputStream(socket.getInputStream());
    KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
    transcript.writeBytes(hello(last(pair.getPublic().getEncoded(), KEY_BYTES)));
    send(plain(HANDSHAKE, transcript.toByteArray()));
    byte[] hello = read().content();
    transcript.writeBytes(hello);
    KeyAgreement agreement = KeyAgreement.getInstance("X25519");
    agreement.init(pair.getPrivate());
    // The JDK has its key_share last.
    agreement.doPhase(KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(joined(BEFORE_KEY, last(hello, KEY_BYTES)))), true);
    byte[] secret = next(mac(new byte[KEY_BYTES], new byte[KEY_BYTES]), agreement.generateSecret());
    own = new Keys(expand(secret, "c hs traffic", hashSoFar(), KEY_BYTES));
    servers = new Keys(expand(secret, "s hs traffic", hashSoFar(), KEY_BYTES));
    // It sends each message in a record of its own, or all in one: Finished ends either.
    byte[] beginningOfFinished = {FINISHED, 0, 0, KEY_BYTES};
    do {
      transcript.writeBytes(read().content());
    } while (!Arrays.equals(Arrays.copyOf(last(transcript.toByteArray(), 4 + KEY_BYTES), 4), beginningOfFinished));
    byte[] master = next(secret, new byte[KEY_BYTES]);
    ownDataSecret = expand(master, "c ap traffic", hashSoFar(), KEY_BYTES);
    serversDataSecret = expand(master, "s ap traffic", hashSoFar(), KEY_BYTES);
  }

  private static byte[] hello(byte[] key) {
    // Versions, groups, signatures and the key.
    byte[] extensions = joined(HEX.parseHex("002b0003020304" + "000a00080006001d00170018" + "000d0006000404030503" + "003300260024001d0020"), key);
    return message(CLIENT_HELLO, joined(HEX.parseHex("0303"), new byte[KEY_BYTES], HEX.parseHex("00" + "00021301" + "0100"), sized(2, extensions)));
  }

  /** @param certificates each as DER; none is an answer too */
  void show(byte[]... certificates) throws IOException, GeneralSecurityException {
    byte[][] entries = Arrays.stream(certificates).map(certificate -> joined(sized(3, certificate), new byte[2])).toArray(byte[][]::new);
    byte[] message = message(CERTIFICATE, joined(new byte[1], sized(3, joined(entries))));
    transcript.writeBytes(message);
    send(sealed(HANDSHAKE, message));
  }

  void finish() throws IOException, GeneralSecurityException {
    send(sealed(HANDSHAKE, message(FINISHED, mac(expand(own.secret, "finished", NONE, KEY_BYTES), hashSoFar()))));
    own = new Keys(ownDataSecret);
    servers = new Keys(serversDataSecret);
  }

  /** One record with so many. */
  byte[] keyUpdates(int count, boolean toBeAnswered) throws GeneralSecurityException {
    byte[][] updates = new byte[count][];
    Arrays.fill(updates, message(KEY_UPDATE, new byte[] {(byte) (toBeAnswered ? 1 : 0)}));
    byte[] record = sealed(HANDSHAKE, joined(updates));
    for (int i = 0; i < count; i++) {
      own = own.updated();
    }
    return record;
  }

  byte[] get(String path) throws GeneralSecurityException {
    return sealed(DATA, ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(US_ASCII));
  }

  /** Such as HTTP/1.1 200. @throws IOException when the connection has ended before it */
  String status() throws IOException, GeneralSecurityException {
    Record record = read();
    while (record.type() != DATA) {
      if (record.type() == HANDSHAKE && record.content()[0] == KEY_UPDATE) {
        servers = servers.updated();
      }
      record = read();
    }
    return new String(record.content(), 0, "HTTP/1.1 200".length(), US_ASCII);
  }

  /** At once. */
  void send(byte[]... records) throws IOException {
    socket.getOutputStream().write(joined(records));
  }

  static byte[] plain(int type, byte[] content) {
    return joined(new byte[] {(byte) type, 3, 3}, sized(2, content));
  }

  byte[] sealed(int type, byte[] content) throws GeneralSecurityException {
    return sealed(type, content, 0);
  }

  byte[] sealed(int type, byte[] content, int paddingBytes) throws GeneralSecurityException {
    Cipher cipher = own.next(Cipher.ENCRYPT_MODE);
    cipher.updateAAD(plain(DATA, new byte[cipher.getOutputSize(content.length + 1 + paddingBytes)]), 0, 5);
    return plain(DATA, cipher.doFinal(joined(content, new byte[] {(byte) type}, new byte[paddingBytes])));
  }

  private record Record(int type, byte[] content) {}

  private Record read() throws IOException, GeneralSecurityException {
    int type = from.readByte();
    from.readShort();
    byte[] content = new byte[from.readUnsignedShort()];
    from.readFully(content);
    if (type != DATA) {
      return type == CHANGE_CIPHER_SPEC ? read() : new Record(type, content);
    }
    Cipher cipher = servers.next(Cipher.DECRYPT_MODE);
    cipher.updateAAD(plain(DATA, content), 0, 5);
    byte[] padded = cipher.doFinal(content);
    int end = padded.length - 1;
    while (padded[end] == 0) {
      end--;
    }
    return new Record(padded[end], Arrays.copyOf(padded, end));
  }

  /** Of one direction. */
  private static final class Keys {
    private final byte[] secret;
    private long records;

    Keys(byte[] secret) {
      this.secret = secret;
    }

    Keys updated() throws GeneralSecurityException {
      return new Keys(expand(secret, "traffic upd", NONE, KEY_BYTES));
    }

    Cipher next(int mode) throws GeneralSecurityException {
      ByteBuffer nonce = ByteBuffer.wrap(expand(secret, "iv", NONE, 12));
      nonce.putLong(4, nonce.getLong(4) ^ records++);
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, new SecretKeySpec(expand(secret, "key", NONE, 16), "AES"), new GCMParameterSpec(128, nonce.array()));
      return cipher;
    }
  }

  private byte[] hashSoFar() throws GeneralSecurityException {
    return MessageDigest.getInstance("SHA-256").digest(transcript.toByteArray());
  }

  private static byte[] next(byte[] secret, byte[] input) throws GeneralSecurityException {
    return mac(expand(secret, "derived", MessageDigest.getInstance("SHA-256").digest(), KEY_BYTES), input);
  }

  private static byte[] expand(byte[] secret, String label, byte[] context, int bytes) throws GeneralSecurityException {
    byte[] info = joined(new byte[] {0, (byte) bytes}, sized(1, ("tls13 " + label).getBytes(US_ASCII)), sized(1, context), new byte[] {1});
    return Arrays.copyOf(mac(secret, info), bytes);
  }

  private static byte[] mac(byte[] key, byte[] message) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(message);
  }

  private static byte[] message(int type, byte[] body) {
    return joined(new byte[] {(byte) type}, sized(3, body));
  }

  private static byte[] sized(int bytesOfSize, byte[] content) {
    return joined(last(ByteBuffer.allocate(4).putInt(content.length).array(), bytesOfSize), content);
  }

  private static byte[] last(byte[] bytes, int count) {
    return Arrays.copyOfRange(bytes, bytes.length - count, bytes.length);
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
