package dev.agwp.checks.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitBlob;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.GitRemote;
import dev.agwp.checks.git.TemporaryRef;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The statements of commits in git notes. A note is an in-toto bundle: one envelope per line, sorted, so that notes merge with cat_sort_uniq. */
public final class ProofNotes {
  public static final String REF = "refs/notes/agwp";
  /** Where a clone keeps the remote's notes. Once both have additions, git cannot fetch them into {@link #REF}. */
  public static final String FETCHED_REF = REF + "-origin";

  private static final int MAX_TRIES = 30;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The blobs of each commit's notes. */
  private final Map<String, Set<String>> blobs = new HashMap<>();

  /** Reads the notes as of those refs or commits that exist. A pre-receive hook has only the commit, which {@code git notes} does not accept. */
  public ProofNotes(List<String> revisions) {
    for (String revision : revisions) {
      // Git spreads many notes over directories.
      Git.run("ls-tree", "-r", "--full-tree", "--end-of-options", revision).value().orElse("").lines().map(line -> line.split("[ \t]", 4))
          .forEach(fields -> blobs.computeIfAbsent(fields[3].replace("/", ""), commit -> new TreeSet<>()).add(fields[2]));
    }
  }

  public boolean isEmpty() {
    return blobs.isEmpty();
  }

  /** Returns the lines of a commit's notes. */
  public List<String> lines(GitCommit commit) {
    return lines(List.of(commit)).get(0);
  }

  /** Returns the lines of each commit's notes, which one git process reads. */
  public List<List<String>> lines(List<GitCommit> commits) {
    Map<String, GitBlob> notes = GitBlob.read(commits.stream().flatMap(this::blobsOf).toList());
    return commits.stream()
        .map(commit -> blobsOf(commit).flatMap(id -> text(commit, id, notes).lines()).filter(line -> !line.isBlank()).distinct().toList()).toList();
  }

  private Stream<String> blobsOf(GitCommit commit) {
    return blobs.getOrDefault(commit.id(), Set.of()).stream();
  }

  /** An unreadable note must not count as an empty one, because it may have a newer failure. */
  private static String text(GitCommit commit, String id, Map<String, GitBlob> notes) {
    GitBlob note = notes.get(id);
    if (note == null) {
      throw new InvalidInputException("Cannot read the note of " + commit.abbreviated() + ": this clone has no blob " + id + ".");
    }
    return new String(note.content(), UTF_8);
  }

  /** Returns the signed attestations as lines of a note. */
  public static List<String> linesOf(Collection<byte[]> attestations) {
    List<String> lines = new ArrayList<>();
    for (byte[] attestation : attestations) {
      try {
        if (AttestationDocument.parse(attestation).isSigned()) {
          // The signature covers only the encoded payload, so the layout around it can change.
          lines.add(JSON.readTree(attestation).toString());
        }
      } catch (IOException | MalformedAttestation notAStatement) {
        // The gate reports the check that lacks a statement.
      }
    }
    return lines;
  }

  /**
   * Adds lines to a commit's note in this repository.
   *
   * @throws InvalidInputException if git fails
   */
  public static void add(GitCommit commit, List<String> lines) {
    updateLocal(notes -> addTo(notes, commit, lines));
  }

  /**
   * Adds lines to a commit's note on a remote, and merges the remote's notes into this repository's.
   *
   * @throws InvalidInputException if the remote rejects the notes
   */
  public static void publish(GitRemote remote, GitCommit commit, List<String> lines) {
    GitCommit published = update(() -> remote.fetch(REF), notes -> addTo(notes, commit, lines),
        (old, updated) -> remote.push(updated.id() + ":" + REF, "--no-verify"));
    updateLocal(notes -> {
      try (TemporaryRef theirs = new TemporaryRef(REF + "-")) {
        Git.run("update-ref", theirs.name(), published.id()).orThrow("merge the notes");
        Git.run(Git.fallbackIdentity(), new byte[0], "notes", "--ref", notes, "merge", "--quiet", "--strategy=cat_sort_uniq", theirs.name())
            .orThrow("merge the notes");
      }
    });
  }

  private static void updateLocal(Consumer<String> change) {
    update(() -> Git.run("rev-parse", "--verify", "--quiet", REF).value().map(GitCommit::new), change,
        (old, updated) -> Git.run("update-ref", REF, updated.id(), old.map(GitCommit::id).orElse("")));
  }

  /** Changes a private copy and stores it with compare-and-swap, because {@code git notes} overwrites what a concurrent writer has added. */
  private static GitCommit update(Supplier<Optional<GitCommit>> read, Consumer<String> change,
      BiFunction<Optional<GitCommit>, GitCommit, GitResult> store) {
    Optional<GitCommit> old = read.get();
    for (int tries = 1, unexplained = 0;; tries++) {
      try (TemporaryRef copy = new TemporaryRef(REF + "-")) {
        old.ifPresent(commit -> Git.run("update-ref", copy.name(), commit.id()).orThrow("copy the notes"));
        change.accept(copy.name());
        GitCommit updated = GitCommit.resolve(copy.name());
        GitResult stored = store.apply(old, updated);
        if (stored.succeeded()) {
          return updated;
        }
        if (Thread.currentThread().isInterrupted()) {
          stored.orThrow("store the notes");
        }
        Optional<GitCommit> current = read.get();
        // A concurrent writer that still holds the lock has not moved the ref yet.
        if (tries == MAX_TRIES || (current.equals(old) && ++unexplained == 3)) {
          stored.orThrow("store the notes");
        }
        old = current;
      }
    }
  }

  private static void addTo(String notes, GitCommit commit, List<String> lines) {
    Set<String> all = new TreeSet<>(lines);
    Git.run("notes", "--ref", notes, "show", commit.id()).value().ifPresent(note -> note.lines().filter(line -> !line.isBlank()).forEach(all::add));
    Git.run(Git.fallbackIdentity(), (String.join("\n", all) + "\n").getBytes(UTF_8), "notes", "--ref", notes, "add", "--force", "--file=-",
        commit.id())
        .orThrow("write the note");
  }
}
