package dev.agwp.server.operations;

import dev.agwp.server.allowance.AnswerShare;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Files that anybody may fetch. Each is in memory once, and the copies that are on their way to clients are counted. */
final class OpenFiles {
  private final Map<String, byte[]> read = new ConcurrentHashMap<>();

  /**
   * For the answer to the call that this thread works on.
   *
   * @param name one of a few that the server knows, never a caller's word: it is kept
   * @throws dev.agwp.server.problem.ApiException {@code unavailable} while too many others fetch large ones
   */
  byte[] toAnswer(String name, Supplier<byte[]> content) {
    byte[] file = read.computeIfAbsent(name, first -> content.get());
    AnswerShare.ofCall().needFile(file.length);
    return file;
  }
}
