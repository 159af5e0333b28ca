package dev.agwp.server.archive;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.JsonObject;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads a file of an archive, a line at a time. */
public final class ArchiveLines implements Closeable {
  /** A payload's numbers can be longer, and greater, as they were stored than a request may have them. */
  private static final ObjectMapper JSON = new ObjectMapper(Json.MAPPER.getFactory().rebuild()
      .streamReadConstraints(Json.MAPPER.getFactory().streamReadConstraints().rebuild().maxNumberLength(JsonObject.BYTES_MAX).build()).build())
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final Path file;
  private final BufferedReader reader;

  /** @throws IOException when it cannot be read or is none */
  public ArchiveLines(Path file) throws IOException {
    this.file = file;
    try {
      reader = new BufferedReader(new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8));
    } catch (EOFException | ZipException damaged) {
      throw new IOException(file + " is damaged: it is not a compressed file", damaged);
    }
  }

  /** The next line; null after the last. @throws IOException when the file is damaged */
  public JsonNode next() throws IOException {
    try {
      String line = reader.readLine();
      return line == null ? null : JSON.readTree(line);
    } catch (IOException damaged) {
      throw new IOException(file + " is damaged: " + damaged.getMessage().lines().findFirst().orElse(""), damaged);
    }
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
