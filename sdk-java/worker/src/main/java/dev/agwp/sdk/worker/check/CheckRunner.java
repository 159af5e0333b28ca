package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.InputDigest;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.worker.git.CommitNotFoundException;
import dev.agwp.sdk.worker.git.GitCheckout;
import dev.agwp.sdk.worker.process.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code run} checks, each try in a fresh checkout and sandbox. Thread-safe. */
@NullMarked
public final class CheckRunner {
  private static final int COMMAND_NOT_FOUND = 127;

  private final GitCheckout checkout;
  private final CheckSandboxes sandboxes;
  private final Optional<Toolchain> toolchain;
  private final Duration killGrace;
  private final Map<String, String> operatorVariables;
  private final Map<String, String> secrets;
  private final List<String> maskedValues;
  private final Consumer<String> warnings;

  CheckRunner(GitCheckout checkout, CheckSandboxes sandboxes, Optional<Toolchain> toolchain, Duration killGrace, Map<String, String> secrets,
      Consumer<String> warnings) {
    this.checkout = checkout;
    this.sandboxes = sandboxes;
    this.toolchain = toolchain;
    this.killGrace = killGrace;
    this.operatorVariables = sandboxes.own().variables();
    this.secrets = secrets;
    this.maskedValues = Stream.of(checkout.secrets().stream(), secrets.values().stream().flatMap(Secrets::declared),
        Secrets.inVariables(operatorVariables).stream()).flatMap(values -> values).toList();
    this.warnings = warnings;
  }

  /** Returns the values to mask in every check's output. */
  public List<String> maskedValues() {
    return maskedValues;
  }

  /** Returns the current fingerprint of the tools, or nothing without a sandbox. */
  public Optional<String> toolchain() {
    return toolchain.map(tools -> tools.fingerprint(operatorVariables));
  }

  /** Runs a check until a try passes or its retries are exhausted. */
  public CheckResult run(CheckJob job) throws SetupException, IOException, InterruptedException {
    CheckSandboxes.Selection selection = sandboxes.select(job.spec().image(), new Progress(job.progress()));
    Sandbox sandbox = selection.sandbox();
    Map<String, String> variables = variables(job, selection.variables());
    CheckResult failed = null;
    for (int tries = 1;; tries++) {
      CheckResult result;
      try {
        result = runOnce(job, sandbox, variables, tries);
      } catch (SetupException failure) {
        if (failed == null) {
          throw failure;
        }
        // Another attempt would start with all its retries again, and hide this failure.
        job.remark("The retry did not complete: " + failure.getMessage());
        return failed;
      }
      if (!result.passed()) {
        job.remark("\n" + explain(sandbox, job.spec(), result));
      }
      if (result.passed() || tries > job.spec().retries()) {
        return result;
      }
      failed = result;
      job.remark("Starting try " + (tries + 1) + " of " + (job.spec().retries() + 1) + ".");
    }
  }

  private Map<String, String> variables(CheckJob job, Map<String, String> defaults) throws SetupException {
    Map<String, String> variables = new LinkedHashMap<>(defaults);
    variables.put("CI", "true");
    variables.putAll(job.variables());
    if (!job.spec().files().inputs().isEmpty()) {
      // The result must hold for every commit with these inputs.
      variables.keySet().removeAll(Set.of("AGWP_COMMIT", "AGWP_SUBJECT", "AGWP_SUBJECT_DIGEST"));
    }
    variables.putAll(job.spec().env());
    for (String name : job.spec().secrets()) {
      String value = secrets.get(name);
      if (value == null) {
        throw new SetupException(SetupFailure.SECRET_NOT_OFFERED,
            "the worker does not offer the secret " + name + "; start it with --secret " + name);
      }
      variables.put(name, value);
    }
    return variables;
  }

  private CheckResult runOnce(CheckJob job, Sandbox sandbox, Map<String, String> variables, int tries) throws SetupException, InterruptedException {
    RunSpec spec = job.spec();
    Progress progress = new Progress(job.progress());
    try (Workspace workspace = new Workspace(spec.script(), warnings, progress)) {
      GitCheckout.Result files = progress.during("Fetching and checking out the commit", () -> checkOut(job, workspace));
      Map<String, String> received = progress.during("Receiving artifacts", () -> receive(job, workspace));
      warn(job, files.warnings());
      // If the tools change while the script runs, the result must not count for the new ones.
      Map<String, Object> execution = execution(job, sandbox, files, tries);
      // A check's PATH in its own image selects none of the worker's programs.
      toolchain.ifPresent(tools -> execution.put("toolchain", tools.fingerprint(spec.image().isEmpty() ? variables : operatorVariables)));
      List<String> lostServices = new ArrayList<>();
      OptionalInt status = new ScriptLauncher(sandbox, killGrace).run(workspace, job, variables, lostServices::add);
      boolean scriptPassed = status.orElse(1) == 0;
      CheckOutputs outputs = new CheckOutputs(job, workspace, variables, scriptPassed);
      boolean passed = scriptPassed && outputs.problem().isEmpty();
      List<SignedArtifact> artifacts = passed || tries > spec.retries() ? upload(job, outputs, passed) : List.of();

      Map<String, Object> fields = new LinkedHashMap<>(Map.of("execution", execution));
      if (!files.inputs().isEmpty()) {
        fields.put("input_digest", digestSet(InputDigest.of(job.name(), spec.toPayload(), received, files.inputs())));
      }
      if (!received.isEmpty()) {
        fields.put("received_artifacts",
            received.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> digestSet(each.getValue()))));
      }
      if (!artifacts.isEmpty()) {
        fields.put("artifacts", artifacts.stream().map(SignedArtifact::toJson).toList());
      }
      return new CheckResult(status.orElse(CheckResult.TIMEOUT_STATUS), status.isEmpty(), tries, outputs.problem().filter(problem -> scriptPassed),
          outputs.tests(), lostServices, fields, files.warnings());
    } catch (IOException failure) {
      throw new SetupException(SetupFailure.SANDBOX_FAILED, "cannot start the sandbox (" + sandbox.name() + "): " + failure.getMessage());
    }
  }

  private Map<String, Object> execution(CheckJob job, Sandbox sandbox, GitCheckout.Result files, int tries) {
    Map<String, Object> execution = new LinkedHashMap<>();
    execution.put("commit", job.commit());
    execution.put("tree", files.tree());
    execution.put("sandbox", sandboxes.nameInStatement(sandbox));
    sandbox.image().ifPresent(image -> execution.put("image", image));
    execution.put("network", job.spec().network() || !sandbox.isolates());
    if (job.spec().network() && sandbox.sharesNetwork()) {
      execution.put("shared_network", true);
    }
    execution.put("secrets", job.spec().secrets());
    execution.put("tries", tries);
    return execution;
  }

  private static Map<String, String> digestSet(String digest) {
    return Map.of("sha256", digest.substring("sha256:".length()));
  }

  private GitCheckout.Result checkOut(CheckJob job, Workspace workspace) throws SetupException, InterruptedException {
    List<String> inputs = job.spec().files().inputs();
    try {
      return inputs.isEmpty() ? checkout.checkOut(job.commit(), workspace.checkout(), job.spec().checkout())
          : checkout.checkOutInputs(job.commit(), workspace.checkout(), inputs, Files.createDirectory(workspace.file("git")));
    } catch (CommitNotFoundException missing) {
      throw new SetupException(SetupFailure.COMMIT_NOT_FOUND, String.valueOf(missing.getMessage()));
    } catch (IllegalArgumentException unmatched) {
      throw new SetupException(SetupFailure.INVALID_INPUTS, String.valueOf(unmatched.getMessage()));
    } catch (IOException failure) {
      throw new SetupException(SetupFailure.CHECKOUT_FAILED, "cannot check out " + job.commit() + ": " + failure.getMessage());
    }
  }

  /** Returns the digest of the artifacts of each check. */
  private static Map<String, String> receive(CheckJob job, Workspace workspace) throws SetupException {
    Map<String, String> digests = new TreeMap<>();
    try {
      if (!job.spec().files().receives().isEmpty()) {
        job.artifacts().download(job.spec().files().receives(), workspace.checkout())
            .forEach((check, artifacts) -> digests.put(check, SignedArtifact.digest(artifacts)));
      }
      return digests;
    } catch (IOException failure) {
      throw new SetupException(failure instanceof ArtifactStore.RejectedException ? SetupFailure.INVALID_INPUTS : SetupFailure.TRANSFER_FAILED,
          "cannot receive artifacts: " + failure.getMessage());
    }
  }

  /** A failed check stays failed if its upload breaks, because another attempt could turn it into a pass. */
  private static List<SignedArtifact> upload(CheckJob job, CheckOutputs outputs, boolean passed) throws SetupException, IOException {
    try {
      return outputs.upload();
    } catch (IOException failure) {
      if (passed) {
        throw new SetupException(SetupFailure.TRANSFER_FAILED, "cannot upload artifacts: " + failure.getMessage());
      }
      job.remark("Warning: cannot upload artifacts: " + failure.getMessage());
      return List.of();
    }
  }

  private static void warn(CheckJob job, List<String> warnings) throws IOException {
    for (String warning : warnings) {
      job.remark("Warning: " + warning);
    }
  }

  private static String explain(Sandbox sandbox, RunSpec spec, CheckResult result) {
    if (result.problem().isPresent()) {
      return "The script passed, but the check fails: " + result.problem().get() + ".";
    }
    String text = result.timedOut() ? "The script timed out after " + spec.timeoutSeconds() + " s."
        : "The script exited with status " + result.exitStatus() + ".";
    if (!spec.files().inputs().isEmpty()) {
      text += " It saw only its inputs: " + String.join(", ", spec.files().inputs()) + ".";
    }
    if (sandbox.isolates() && result.exitStatus() == COMMAND_NOT_FOUND) {
      text += spec.image().isEmpty() ? " A program may be missing from the sandbox; the worker can add it with --mount."
          : " A program may be missing from the check's image.";
    }
    return sandbox.isolates() && !spec.network() ? text + " It ran without network access; network: true allows it." : text;
  }
}
