package dev.agwp.spec.diff.source;

import java.util.Set;

/**
 * The files of a git revision, relative to the working directory.
 *
 * @param links the paths that are symbolic links or submodules
 */
public record GitFiles(Set<String> paths, Set<String> links) {
  /** Also true for a path below a link, where git lists nothing. */
  public boolean mayContain(String path) {
    return paths.contains(path) || links.stream().anyMatch(link -> path.startsWith(link + "/"));
  }
}
