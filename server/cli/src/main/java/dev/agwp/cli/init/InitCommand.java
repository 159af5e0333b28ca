package dev.agwp.cli.init;

import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.git.Git;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code agwp init}. */
@Command(name = "init", mixinStandardHelpOptions = true, usageHelpAutoWidth = true,
    description = {"Writes checks.yaml for this repository. Needs no server.",
        "Recognizes Maven, Gradle, npm, pnpm, Yarn, Python, Go, Cargo and Make projects in the root of the repository, and never overwrites a file.",
        "Writes a check for each package of a workspace, and names the queue after the repository.",
        "Adds a compatibility check if git tracks OpenAPI documents."},
    footer = {"", "Exit status: 0 written, 1 not written, 2 usage error."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class InitCommand implements Callable<Integer> {
  private static final int NOT_WRITTEN = 1;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    try {
      // Unlike --show-cdup, this fails where there is no work tree.
      Git.run("rev-parse", "--show-toplevel").orThrow("find the repository");
      String root = Git.run("rev-parse", "--show-cdup").text();
      Path file = Path.of(root + ChecksSource.DEFAULT_PATH);
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new InvalidInputException(file + " already exists. Run its checks with agwp gate --local, or delete the file to start again.");
      }
      ChecksTemplate template = ChecksTemplate.of(new Project(Path.of(root)));
      write(file, template.toYaml());
      report(file, template);
      return ExitCode.OK;
    } catch (InvalidInputException invalid) {
      command.commandLine().getErr().println(invalid.getMessage());
      return NOT_WRITTEN;
    }
  }

  private static void write(Path file, String content) {
    try {
      Files.writeString(file, content, StandardOpenOption.CREATE_NEW);
    } catch (IOException unwritable) {
      throw new InvalidInputException("Cannot write " + file + ": " + unwritable);
    }
  }

  private void report(Path file, ChecksTemplate template) {
    PrintWriter out = command.commandLine().getOut();
    out.println("Wrote " + file + " for " + String.join(" and ", template.types()) + ":");
    out.println();
    template.toYaml().lines().forEach(out::println);
    out.println();
    if (!template.typesWithoutChecks().isEmpty()) {
      out.println(ChecksTemplate.nothingToRun(template.typesWithoutChecks()));
    }
    template.notes().forEach(out::println);
    out.println("Next, try the checks: agwp gate --local --dirty");
    out.println("Then adjust the file to your needs, and commit it.");
  }
}
