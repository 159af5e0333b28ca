package dev.agwp.app.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.attestation.Statement;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.cli.input.TextFile;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp-server attestation}: what anybody can check of an attestation with no server at hand. */
@Command(name = "attestation", mixinStandardHelpOptions = true, description = "Verifies downloaded or archived attestations.")
public final class AttestationCommand implements Runnable {
  private static final int VERIFIED = 0;
  private static final int NOT_VERIFIED = 1;
  private static final List<String> PASSING_RESULTS = List.of("PASSED", "WARNED");

  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command: agwp-server attestation verify");
  }

  @Command(name = "verify", mixinStandardHelpOptions = true, sortOptions = false,
      description = "Verifies an in-toto Statement in a DSSE envelope or Sigstore bundle and prints its contents. Needs no server or database.",
      footer = {
          "",
          "The keys you specify are trusted. This command does not check who owns them or whether they were revoked.",
          "Exit status: 0 verified, 1 not verified or a signed failure, 2 usage error or unreadable file."})
  int verify(
      @Parameters(paramLabel = "FILE",
          description = "The response body of getAttestation or, with --job, a jobs file from an archive.") Path file,
      @Option(names = "--key", required = true, paramLabel = "PEM",
          description = "Public key as a PEM file (BEGIN PUBLIC KEY). Repeatable; one valid signature from any of the keys is "
              + "enough.") List<Path> keyFiles,
      @Option(names = "--subject", paramLabel = "ALGORITHM:HEX",
          description = "Require this subject: sha256:HEX, sha512:HEX or gitCommit:HEX.") String subject,
      @Option(names = "--job", paramLabel = "ID",
          description = "Require this job ID. In an archive, a statement without a job ID passes this check; archive lines are unsigned, so also "
              + "specify --subject.") String jobId,
      @Option(names = "--passed", description = "Require the result PASSED (default: also accept WARNED, or no result).") boolean passed,
      @Option(names = "--any-result", description = "Accept any result, including FAILED.") boolean anyResult) {
    if (passed && anyResult) {
      throw new ParameterException(command.commandLine(), "--passed and --any-result contradict each other: specify only one");
    }
    List<VerificationKey> signers = new ArrayList<>();
    Statement statement;
    String result;
    try {
      AttestationDocument document = AttestationDocument.parse(Archive.isFile(file) ? archived(file, jobId) : bytes(file));
      if (!document.isSigned()) {
        return not("the statement is not signed: a DSSE envelope or a Sigstore bundle is required");
      }
      for (Path keyFile : keyFiles) {
        VerificationKey key = TextFile.read(command, "--key", keyFile, VerificationKey::ofPem);
        if (document.isSignedBy(key)) {
          signers.add(key);
        }
      }
      statement = document.statement();
      result = document.result().orElse(null);
    } catch (MalformedAttestation malformed) {
      return not(malformed.getMessage());
    }
    if (signers.isEmpty()) {
      return not("no valid signature from any of the specified keys");
    }
    if (subject != null && !statement.subjects().contains(subject)) {
      return not("the attestation is for " + statement.subjects() + ", not for " + subject);
    }
    // In an archive --job says which line is meant, and a statement need not name its job.
    if (jobId != null && !jobId.equals(statement.jobId()) && (statement.jobId() != null || !Archive.isFile(file))) {
      return not("the attestation is for job " + statement.jobId() + ", not for " + jobId);
    }
    if (passed && !"PASSED".equals(result)) {
      return not(result == null ? "the predicate has no result" : "the result is " + result + ", not PASSED");
    }
    if (!anyResult && result != null && !PASSING_RESULTS.contains(result)) {
      return not("the result is " + result + ", not PASSED; to accept it, specify --any-result");
    }
    tell(statement, result, signers);
    return VERIFIED;
  }

  private byte[] bytes(Path file) {
    try {
      return TextFiles.bytes(file);
    } catch (IOException unreadable) {
      throw new ParameterException(command.commandLine(), unreadable.getMessage(), unreadable);
    }
  }

  private byte[] archived(Path file, String jobId) {
    if (jobId == null) {
      throw new ParameterException(command.commandLine(), "--job is required to select a job in " + file);
    }
    try (ArchiveLines jobs = new ArchiveLines(file)) {
      for (JsonNode job = jobs.next(); job != null; job = jobs.next()) {
        if (job.path("job_id").asText().equals(jobId) && job.at("/attestation/body").isTextual()) {
          return job.at("/attestation/body").binaryValue();
        }
      }
    } catch (IOException unreadable) {
      throw new ParameterException(command.commandLine(), file + " cannot be read", unreadable);
    }
    throw new ParameterException(command.commandLine(), "there is no attestation for job " + jobId + " in " + file);
  }

  private void tell(Statement statement, String result, List<VerificationKey> signers) {
    PrintWriter out = command.commandLine().getOut();
    out.println("verified");
    signers.forEach(key -> out.println("key        " + key.id() + " (" + key.kind() + ")"));
    statement.subjects().forEach(digest -> out.println("subject    " + digest));
    line(out, "statement  ", statement.isOld() ? "v0.1" : null);
    line(out, "predicate  ", statement.predicateType());
    line(out, "job        ", statement.jobId());
    line(out, "attempt    ", statement.fencingToken());
    line(out, "principal  ", statement.principal());
    line(out, "result     ", result);
  }

  /** What is not said is not printed, and what a file says need not be printable. */
  private static void line(PrintWriter out, String name, Object value) {
    if (value != null) {
      out.println(name + value.toString().replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    }
  }

  private int not(String why) {
    command.commandLine().getErr().println("NOT VERIFIED: " + why.replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    return NOT_VERIFIED;
  }
}
