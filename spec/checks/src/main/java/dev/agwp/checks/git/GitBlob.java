package dev.agwp.checks.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The ID and the content of a file in git. */
@SuppressWarnings("ArrayRecordComponent") // Blobs are compared by their IDs.
public record GitBlob(String id, byte[] content) {
  /**
   * Reads blobs with one git process. The result omits a name that is missing or names another kind of object.
   *
   * @param names object IDs, or {@code COMMIT:PATH}
   * @throws InvalidInputException if git fails
   */
  public static Map<String, GitBlob> read(List<String> names) {
    List<String> requests = names.stream().filter(name -> name.lines().count() == 1).distinct().toList();
    if (requests.isEmpty()) {
      return Map.of();
    }
    GitResult result = Git.run(Map.of(), (String.join("\n", requests) + "\n").getBytes(UTF_8), "cat-file", "--batch", "--buffer");
    if (!result.succeeded()) {
      throw new InvalidInputException("Cannot read files from git: " + result.errors());
    }
    Map<String, GitBlob> blobs = new HashMap<>();
    byte[] output = result.output();
    int start = 0;
    for (String name : requests) {
      int end = start;
      while (output[end] != '\n') {
        end++;
      }
      // Either "ID TYPE SIZE" before the content and a line break, or the name and a word such as "missing".
      String[] header = new String(output, start, end - start, UTF_8).split(" ", -1);
      start = end + 1;
      if (header.length == 3 && header[2].chars().allMatch(Character::isDigit)) {
        int size = Integer.parseInt(header[2]);
        if (header[1].equals("blob")) {
          blobs.put(name, new GitBlob(header[0], Arrays.copyOfRange(output, start, start + size)));
        }
        start += size + 1;
      }
    }
    return blobs;
  }
}
