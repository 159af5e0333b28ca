package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.agwp.sdk.testing.PrivateAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CaFileTest {
  @Test
  void ca_file_may_have_a_byte_order_mark_or_contain_a_key(@TempDir Path directory) throws IOException {
    PrivateAuthority authority = PrivateAuthority.in(directory);
    String ca = Files.readString(authority.ca());

    for (String pem : List.of("\uFEFF" + ca.replace("\n", "\r\n"), Files.readString(authority.key()) + ca)) {
      Path file = Files.writeString(directory.resolve("saved.pem"), pem);
      assertThatNoException().isThrownBy(() -> AgwpClient.builder(URI.create("https://agwp.test")).caFile(file));
    }
  }
}
