package dev.agwp.cli.jobs;

import static dev.agwp.cli.jobs.ArtifactSelection.matches;

import dev.agwp.checks.run.SafeFiles;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.model.Artifact;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs artifacts}. */
@Command(name = "artifacts", description = "Downloads the artifacts of a job's latest attempt, and checks their digests.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsArtifacts extends RemoteCommand {
  private static final int OUTPUT_LOST = 74;

  @Parameters(index = "0", paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Parameters(index = "1..*", paramLabel = "NAME", description = "Only this file, or the files in this directory (default: all).")
  private List<String> names = List.of();

  @Option(names = {"-o", "--output"}, paramLabel = "DIR", defaultValue = ".",
      description = "Directory to write to, created if necessary (default: the current directory).")
  private Path directory;

  @Option(names = "--overwrite", description = "Replace existing files with other content (default: download nothing, and exit with 1).")
  private boolean overwrite;

  @Option(names = "--list", description = "List the artifacts, and download nothing.")
  private boolean listOnly;

  @Option(names = "--json", description = "Print one JSON object per artifact, with all fields.")
  private boolean json;

  @Mixin
  private Retries retries;

  @Override
  protected int run(Server server) {
    id = ShortIds.job(server, id);
    List<Artifact> all = ArtifactDownload.list(server.api(), id);
    List<String> missing = names.stream().filter(name -> all.stream().noneMatch(artifact -> matches(artifact, name))).toList();
    if (!missing.isEmpty()) {
      err().println("Job " + id + " has no artifact " + String.join(", ", missing) + ". Use --list without a name to see its artifacts.");
      return NOT_DONE;
    }
    List<Artifact> selected = all.stream().filter(artifact -> names.isEmpty() || names.stream().anyMatch(name -> matches(artifact, name))).toList();
    if (listOnly) {
      printList(selected);
      return DONE;
    }
    if (selected.isEmpty()) {
      err().println("Job " + id + " has no artifacts.");
      return NOT_DONE;
    }
    try {
      ArtifactSelection selection = new ArtifactSelection(retries.api(server), all, selected);
      if (!overwrite && reportConflicts(selection)) {
        return NOT_DONE;
      }
      for (Artifact file : selection.files()) {
        download(server, file);
        print(file);
      }
      // The links come last, so no file is written through one.
      SafeFiles.createLinks(directory, selection.targets());
      selection.links().forEach(this::print);
      selection.invalidLinks()
          .forEach(name -> err().println(DisplayText.printable("The link " + name + " does not lead to an artifact, and was not created.")));
      return selection.invalidLinks().isEmpty() ? DONE : NOT_DONE;
    } catch (IOException unwritable) {
      // The message of a FileSystemException can be just the path.
      String why = unwritable instanceof FileSystemException ? unwritable.toString().replace("java.nio.file.", "") : unwritable.getMessage();
      err().println(DisplayText.printable("Cannot write to " + directory + ": " + why));
      return OUTPUT_LOST;
    }
  }

  private void print(Artifact artifact) {
    out().println(json ? Json.line(artifact) : DisplayText.printable(directory.resolve(artifact.getName()).normalize().toString()));
  }

  /** Returns whether any artifact would replace something else. Checking all of them first avoids a mix of old and new files. */
  private boolean reportConflicts(ArtifactSelection selection) throws IOException {
    boolean found = false;
    Map<String, String> targets = selection.targets();
    for (Artifact artifact : Stream.concat(selection.files().stream(), selection.links().stream()).toList()) {
      Path file = SafeFiles.resolve(directory, artifact.getName());
      String target = targets.get(artifact.getName());
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
          && !(target == null ? ArtifactDownload.isCopy(file, artifact) : SafeFiles.isLink(file, target))) {
        err().println(DisplayText.printable(file.normalize() + " exists and differs from the artifact."));
        found = true;
      }
    }
    if (found) {
      err().println("Nothing was downloaded. Specify another --output, or replace these files with --overwrite.");
    }
    return found;
  }

  private void printList(List<Artifact> artifacts) {
    if (json) {
      artifacts.forEach(artifact -> out().println(Json.line(artifact)));
      return;
    }
    Table table = new Table("NAME", "BYTES", "KIND", "DIGEST").hide("DIGEST").hide("KIND");
    artifacts.forEach(each -> table.row(each.getName(), each.getSize(), each.getKind(), each.getDigest()));
    out().println(table.text(command().commandLine().getColorScheme().ansi()));
    if (artifacts.isEmpty()) {
      err().println("Job " + id + " has no artifacts.");
    }
  }

  private void download(Server server, Artifact artifact) throws IOException {
    Path file = SafeFiles.resolve(directory, artifact.getName());
    if (overwrite || !ArtifactDownload.isCopy(file, artifact)) {
      write(server, artifact, file);
    }
    if (Boolean.TRUE.equals(artifact.getExecutable()) && !file.toFile().setExecutable(true, false)) {
      err().println("Warning: cannot make " + DisplayText.printable(artifact.getName()) + " executable.");
    }
  }

  /** A file gets its name only after its digest is checked, so a failed download neither looks complete nor destroys an existing file. */
  private void write(Server server, Artifact artifact, Path file) throws IOException {
    String draftName = ".agwp-" + UUID.randomUUID() + ".tmp";
    Path draft = directory.resolve(draftName);
    try {
      try (OutputStream content = SafeFiles.create(directory, draftName)) {
        ArtifactDownload.copy(retries.api(server), artifact, content);
      }
      SafeFiles.createParents(file);
      if (overwrite) {
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
      } else {
        Files.move(draft, file);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
