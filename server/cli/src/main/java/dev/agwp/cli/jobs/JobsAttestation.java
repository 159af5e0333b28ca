package dev.agwp.cli.jobs;

import dev.agwp.attestation.Sha256;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.Nullable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs attestation}. */
@Command(name = "attestation", description = "Prints a job's attestation, byte for byte. It does not verify signatures.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class JobsAttestation extends RemoteCommand {
  private static final int OUTPUT_LOST = 74;

  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Option(names = {"-o", "--output"}, paramLabel = "FILE", description = "Write to this file (default: standard output).")
  private Optional<Path> output = Optional.empty();

  @Option(names = "--overwrite", description = "Replace an existing --output file with other content (default: keep it, and exit with 1).")
  private boolean overwrite;

  @Override
  protected int run(Server server) {
    id = ShortIds.job(server, id);
    Job job = server.api().getJob(id);
    Optional<byte[]> attestation = download(server.api(), id, job.getAttestationDigest());
    if (attestation.isEmpty()) {
      err().println("Job " + id + " (" + JobText.state(job) + ") has no attestation.");
      return NOT_DONE;
    }
    if (output.isEmpty()) {
      // The writer of out() would re-encode the bytes.
      System.out.writeBytes(attestation.get());
      System.out.flush();
      return DONE;
    }
    try {
      if (!overwrite && hasOtherContent(output.get(), attestation.get())) {
        err().println(output.get() + " exists and differs from the attestation. Specify another --output, or replace it with --overwrite.");
        return NOT_DONE;
      }
      try (OutputStream file = new FileOutputStream(output.get().toFile())) {
        file.write(attestation.get());
      }
      return DONE;
    } catch (IOException unwritable) {
      err().println("Cannot write --output: " + unwritable.getMessage());
      return OUTPUT_LOST;
    }
  }

  /** An empty file, as mktemp creates, has nothing to lose. */
  private static boolean hasOtherContent(Path file, byte[] content) throws IOException {
    long size = Files.isRegularFile(file) ? Files.size(file) : 0;
    return size > 0 && (size != content.length || !Arrays.equals(Files.readAllBytes(file), content));
  }

  /**
   * Returns the job's attestation, or nothing if it never had one or retention has deleted it.
   *
   * @throws CallFailed if the bytes do not have the digest, which is the job's {@code attestation_digest}
   */
  public static Optional<byte[]> download(AgwpClient api, String jobId, @Nullable String digest) {
    if (digest == null) {
      return Optional.empty();
    }
    try {
      byte[] attestation = api.getAttestation(jobId);
      if (!Sha256.of(attestation).equals(digest)) {
        throw new CallFailed(200, "The attestation of job " + jobId + " does not match its digest. Check for a proxy that changes responses.");
      }
      return Optional.of(attestation);
    } catch (AgwpException failure) {
      if (failure.isFromServer() && failure.status() == 404) {
        return Optional.empty();
      }
      throw failure;
    }
  }
}
