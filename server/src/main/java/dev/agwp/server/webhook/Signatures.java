package dev.agwp.server.webhook;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.problem.ApiException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The symmetric signatures of Standard Webhooks. */
final class Signatures {
  private static final Pattern SECRET = Pattern.compile("whsec_((?:[A-Za-z0-9+/]{4}){8,21}(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)");
  private static final String HMAC = "HmacSHA256";

  private Signatures() {}

  /** @throws ApiException {@code invalid_argument}, without the secret, when it is none */
  static byte[] key(String secret) {
    Matcher base64 = SECRET.matcher(secret);
    if (!base64.matches()) {
      throw new ApiException(INVALID_ARGUMENT, "secret must be whsec_ followed by 24 to 64 random bytes in base64: whsec_$(openssl rand -base64 32)")
          .at("secret");
    }
    return Base64.getDecoder().decode(base64.group(1));
  }

  /** The header {@code webhook-signature}. */
  static String of(WebhookRow webhook, String id, long seconds, String body) {
    byte[] signed = (id + "." + seconds + "." + body).getBytes(StandardCharsets.UTF_8);
    return Stream.of(webhook.secret(), webhook.oldSecret()).filter(Objects::nonNull).map(secret -> "v1," + mac(secret, signed))
        .collect(Collectors.joining(" "));
  }

  private static String mac(String secret, byte[] signed) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key(secret), HMAC));
      return Base64.getEncoder().encodeToString(mac.doFinal(signed));
    } catch (GeneralSecurityException everyJavaHasIt) {
      throw new IllegalStateException(everyJavaHasIt);
    }
  }
}
