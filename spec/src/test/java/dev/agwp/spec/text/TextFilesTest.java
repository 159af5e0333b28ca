package dev.agwp.spec.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "s\u00e9cret\r\n"})
  void reads_utf8_with_or_without_a_byte_order_mark(String text) throws IOException {
    assertThat(TextFiles.read(Files.writeString(directory.resolve("plain"), text))).isEqualTo(text);
    assertThat(TextFiles.read(Files.writeString(directory.resolve("marked"), "\uFEFF" + text))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "UTF-32"})
  void rejects_other_unicode_encodings_without_quoting_the_content(String charset) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "secret\r\n", Charset.forName(charset));
    assertThatThrownBy(() -> TextFiles.read(file)).hasMessageStartingWith(file + ": is not UTF-8 text").hasMessageNotContaining("secret");
  }

  @Test
  void names_the_file_and_the_cause() throws IOException {
    Path file = directory.resolve("token");
    assertThatThrownBy(() -> TextFiles.read(file)).hasMessage(file + ": does not exist");
    assertThatThrownBy(() -> TextFiles.read(directory)).hasMessageStartingWith(directory + ": cannot be read: ");
    Files.writeString(file, "s\u00e9cret", Charset.forName("windows-1252"));
    assertThatThrownBy(() -> TextFiles.read(file)).hasMessageStartingWith(file + ": is not UTF-8 text");
    Files.write(file, new byte[(16 << 20) + 1]);
    assertThatThrownBy(() -> TextFiles.read(file)).hasMessageStartingWith(file + ": is larger than 16 MiB");
  }
}
