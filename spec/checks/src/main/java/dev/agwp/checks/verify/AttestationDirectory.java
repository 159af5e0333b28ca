package dev.agwp.checks.verify;

import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.spec.text.InvalidInputException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The directory of {@code gate --attestations}. */
public final class AttestationDirectory {
  private final Path directory;

  /**
   * Creates the directory.
   *
   * @throws InvalidInputException if it cannot be created or written
   */
  public AttestationDirectory(Path directory) {
    this.directory = directory;
    if (!(directory.toFile().mkdirs() || Files.isDirectory(directory)) || !Files.isWritable(directory)) {
      throw new InvalidInputException("--attestations " + directory + " is not a writable directory, and cannot be created.");
    }
  }

  /**
   * Writes the attestations, and returns the file of each check.
   *
   * @throws IOException also if a file of the same name exists and is not an attestation
   */
  public Map<String, String> save(Map<String, byte[]> attestations) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    for (Map.Entry<String, byte[]> attestation : attestations.entrySet()) {
      // Windows and CI artifact stores reject a colon in a file name.
      Path file = directory.resolve(attestation.getKey().replace(":", "%3A") + ".json");
      if (Files.isRegularFile(file) && !isReplaceable(Files.readAllBytes(file), attestation.getValue())) {
        throw new IOException(file + ": the file exists and is not an in-toto attestation. Move it, or specify another --attestations directory");
      }
      try (OutputStream out = new FileOutputStream(file.toFile())) {
        out.write(attestation.getValue());
      }
      files.put(attestation.getKey(), file.toString());
    }
    return files;
  }

  /** A gate that runs again replaces the attestations of its earlier run. */
  private static boolean isReplaceable(byte[] existing, byte[] attestation) {
    try {
      AttestationDocument.parse(existing);
      return true;
    } catch (MalformedAttestation otherContent) {
      return existing.length == 0 || Arrays.equals(existing, attestation);
    }
  }
}
