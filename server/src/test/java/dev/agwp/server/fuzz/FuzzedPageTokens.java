package dev.agwp.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.testing.Fuzzed;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A page token, as it is sent and as what is wrapped in one: it is refused, or names a place that a list can have. */
final class FuzzedPageTokens implements Fuzzed {
  private static final String LIST = "jobs:";

  @Override
  public List<byte[]> seeds() {
    return Fuzzed.texts(PageToken.of(LIST + 17), LIST + 17, LIST + "9".repeat(18));
  }

  @Override
  public boolean takes(byte[] input) {
    String text = new String(input, StandardCharsets.UTF_8);
    return takes(text) | takes(PageToken.of(text));
  }

  private static boolean takes(String token) {
    try {
      long place = PageToken.readNumber(token, LIST);
      assertThat(place).isPositive();
      assertThat(PageToken.read(token)).isEqualTo(LIST + place);
      return true;
    } catch (ApiException refused) {
      assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
      return false;
    }
  }
}
