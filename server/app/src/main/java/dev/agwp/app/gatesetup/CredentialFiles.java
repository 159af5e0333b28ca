package dev.agwp.app.gatesetup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The directory of a gate's credentials, which only its owner can read and git ignores. Closing removes new files unless they are kept. */
final class CredentialFiles implements AutoCloseable {
  static final String PRIVATE_KEY = "worker.pem";
  static final String PUBLIC_KEY = "worker.pub";
  static final String WORKER_TOKEN = "worker.token";
  static final String GATE_TOKEN = "gate.token";
  /** Distinguishes a second run from a second repository of the same name. */
  private static final String REPOSITORY = "repository";
  /** The queues for which the tokens work, other than the one that names their principals. */
  private static final String FURTHER_QUEUES = "further-queues";

  private final Path directory;
  private final Deque<Path> created = new ArrayDeque<>();

  CredentialFiles(Path directory) {
    this.directory = directory;
  }

  boolean exist() {
    return Files.exists(directory, NOFOLLOW_LINKS);
  }

  /** Creates the directory, which must not exist, and stores the files durably. */
  void write(Credentials credentials, String repository, List<String> furtherQueues) throws IOException {
    created.push(Files.createDirectory(directory, permissions("rwx------")));
    // First, so that git never sees a secret. It overrides the rules of parent directories, and covers a repository that is created later.
    write(".gitignore", "*\n");
    write(PRIVATE_KEY, credentials.privateKeyPem);
    write(PUBLIC_KEY, credentials.publicKey.pem());
    write(WORKER_TOKEN, credentials.workerToken + "\n");
    write(GATE_TOKEN, credentials.gateToken + "\n");
    write(REPOSITORY, repository + "\n");
    if (!furtherQueues.isEmpty()) {
      write(FURTHER_QUEUES, String.join("\n", furtherQueues) + "\n");
    }
  }

  private void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(file, Set.of(CREATE_NEW, WRITE, SYNC), permissions("rw-------")))) {
      created.push(file);
      out.write(text.getBytes(UTF_8));
    }
  }

  /** Without POSIX permissions, files inherit those of their directory. */
  private FileAttribute<?>[] permissions(String mode) {
    return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
        : new FileAttribute<?>[0];
  }

  /** Reads the files of an earlier run for the same repository and queues. */
  Credentials read(String repository, List<String> furtherQueues) throws IOException {
    Stream.of(REPOSITORY, PRIVATE_KEY, PUBLIC_KEY, WORKER_TOKEN, GATE_TOKEN).filter(name -> !Files.isRegularFile(directory.resolve(name)))
        .findFirst().ifPresent(name -> {
          throw new InvalidInputException(directory + " exists, but has no readable file " + name + "; specify a new directory with --directory");
        });
    String earlier = text(REPOSITORY);
    if (!earlier.equals(repository)) {
      throw new InvalidInputException(directory + " belongs to the repository " + earlier + "; give " + repository
          + " its own --queue and directory, and name that queue in its checks file");
    }
    List<String> covered = Files.exists(directory.resolve(FURTHER_QUEUES)) ? text(FURTHER_QUEUES).lines().toList() : List.of();
    if (!covered.equals(furtherQueues)) {
      throw new InvalidInputException("the tokens in " + directory + " are for other queues. To change the queues, revoke the key and the tokens, "
          + "and delete the directory");
    }
    return new Credentials(text(PRIVATE_KEY), text(WORKER_TOKEN), text(GATE_TOKEN));
  }

  private String text(String name) throws IOException {
    return Files.readString(directory.resolve(name)).strip();
  }

  void keep() {
    created.clear();
  }

  @Override
  public void close() throws IOException {
    while (!created.isEmpty()) {
      Files.deleteIfExists(created.pop());
    }
  }
}
