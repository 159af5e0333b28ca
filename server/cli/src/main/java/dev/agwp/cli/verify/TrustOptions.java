package dev.agwp.cli.verify;

import dev.agwp.attestation.VerificationKey;
import dev.agwp.checks.verify.Verifier;
import dev.agwp.cli.input.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say which statements to trust. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class TrustOptions {
  private static final String CHECK_OPTION = "--allow-unsandboxed-check";

  @Option(names = "--key", required = true, paramLabel = "PEM", description = "Trusted public key as a PEM file. Repeatable.")
  private List<Path> keyFiles;

  @Option(names = "--allow-unsandboxed", description = "Accept every check that ran without a sandbox, which includes all payload checks.")
  private boolean allowUnsandboxed;

  @Option(names = CHECK_OPTION, paramLabel = "CHECK=PEM",
      description = "Accept this check without a sandbox if this public key signed it, and trust the key for no other check. Repeatable.")
  private List<String> unsandboxedChecks = new ArrayList<>();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Reads the keys. Verification has no server, so the age of a result is measured by this machine's clock. */
  public Verifier verifier(Optional<Duration> reuseWithin) {
    return new Verifier(keyFiles.stream().map(file -> TextFile.read(command, "--key", file, VerificationKey::ofPem)).toList(), allowUnsandboxed,
        unsandboxedKeys(), reuseWithin, Instant.now());
  }

  private Map<String, List<VerificationKey>> unsandboxedKeys() {
    Map<String, List<VerificationKey>> keys = new HashMap<>();
    for (String value : unsandboxedChecks) {
      String[] parts = value.split("=", 2);
      if (parts.length < 2) {
        throw new ParameterException(command.commandLine(),
            CHECK_OPTION + " needs a check and its worker's public key, such as scan=scanner.pub, got " + value);
      }
      keys.computeIfAbsent(parts[0], check -> new ArrayList<>())
          .add(TextFile.read(command, CHECK_OPTION, Path.of(parts[1]), VerificationKey::ofPem));
    }
    return keys;
  }
}
