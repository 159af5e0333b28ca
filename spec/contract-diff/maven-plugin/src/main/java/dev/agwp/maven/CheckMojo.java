package dev.agwp.maven;

import dev.agwp.spec.diff.gate.ContractDiffCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/** Fails the build on a breaking change. Options come from contract-diff.yaml beside the pom, unless they are given here. */
@Mojo(name = "check", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class CheckMojo extends AbstractMojo {
  private static final String HOW_TO_SET = "In Maven, before and after are each a file or REVISION:./FILE, set in the pom or in contract-diff.yaml "
      + "beside it; for a module with nothing to compare set contract-diff.skip.";

  /** The older document: a file, or a file of a git revision such as origin/main:./api/openapi.yaml, where ./ is the folder of the module. */
  @Parameter(property = "contract-diff.before")
  private String before;

  /** The newer document. */
  @Parameter(property = "contract-diff.after")
  private String after;

  /** More arguments, as on the command line. Defaults to none. */
  @Parameter
  private List<String> arguments = List.of();

  /** Whether to do nothing. Defaults to false. */
  @Parameter(property = "contract-diff.skip")
  private boolean skip;

  @Parameter(defaultValue = "${project.basedir}", readonly = true)
  private File folder;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (skip) {
      getLog().info("contract-diff is skipped.");
      return;
    }
    if (before == null && after != null) {
      throw new MojoExecutionException("after is set without before: set both here, or both in contract-diff.yaml");
    }
    if (before != null && before.startsWith(":")) {
      throw new MojoExecutionException(
          "before is " + before + ", so this branch would be compared with itself: is the property of its revision empty?");
    }
    if (before != null && after != null) {
      getLog().info("Comparing " + before + " with " + after);
    }
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    ByteArrayOutputStream problems = new ByteArrayOutputStream();
    int status = ContractDiffCommand.execute(folder.toPath(), InputStream.nullInputStream(), new PrintStream(report), new PrintStream(problems),
        Stream.concat(Stream.of(before, after), arguments.stream()).filter(Objects::nonNull).toArray(String[]::new));
    if (status > 1) {
      throw new MojoExecutionException(problems.toString(StandardCharsets.UTF_8).strip() + System.lineSeparator() + HOW_TO_SET);
    }
    report.toString(StandardCharsets.UTF_8).lines().forEach(status == 0 ? getLog()::info : getLog()::error);
    problems.toString(StandardCharsets.UTF_8).lines().forEach(getLog()::warn);
    if (status != 0) {
      throw new MojoFailureException("The contract does not pass: undo the changes in the report, or list them in a file of accepted breaks");
    }
  }
}
