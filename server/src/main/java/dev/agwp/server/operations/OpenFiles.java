package dev.agwp.server.operations;

import dev.agwp.server.request.RequestContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Files that anybody may fetch. Each is in memory once, and the copies that are on their way to clients are counted. */
final class OpenFiles {
  private final Map<String, byte[]> read = new ConcurrentHashMap<>();

  /**
   * Returns the file as the response to the request.
   *
   * @param name one of a few that the server knows, never a caller's word: it is kept
   * @throws dev.agwp.server.problem.ApiException {@code unavailable} while too many others fetch large ones
   */
  byte[] toAnswer(RequestContext context, String name, Supplier<byte[]> content) {
    byte[] file = read.computeIfAbsent(name, first -> content.get());
    context.memory().requirePublicFile(file.length);
    return file;
  }
}
