package dev.agwp.cli.init;

import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The packages of a workspace and what they need of each other, whatever the tool. A package is identified by its directory. */
final class Workspace {
  /** Always a package, though possibly one without code. */
  static final String ROOT = "";

  /** Each check lists the packages that it excludes, so the file grows with the square of their number. */
  private static final int MAX_PACKAGES = 100;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /** Why a package needs another, from the strongest reason to the weakest. A cycle is broken at a weaker one. */
  enum Need {
    RUNTIME, DEVELOPMENT, FILES
  }

  private final Map<String, String> names = new TreeMap<>();
  private final Map<String, Map<String, Need>> needs = new HashMap<>();
  private final Map<String, Need> shared = new TreeMap<>();
  private final PackageContents contents;

  /**
   * Creates a workspace in which a package needs only the packages inside its directory, whose tests a tool may collect with its own.
   *
   * @param packages the name of the package in each directory, which can be empty
   * @param rootSources patterns for the files that belong to the root package, and are not shared configuration
   */
  Workspace(Project project, Map<String, String> packages, List<String> rootSources) {
    names.put(ROOT, "");
    names.putAll(packages);
    names.forEach((directory, name) -> {
      if (UNPRINTABLE.matcher(directory + name).find()) {
        throw new InvalidInputException("The package " + DisplayText.printable("./" + directory) + " has a control character in its name or path.");
      }
    });
    contents = new PackageContents(project, names.keySet(), rootSources);
    members().forEach(outer -> below(outer).forEach(inner -> add(outer, inner, Need.FILES)));
    if (project.checkoutParts().stream().anyMatch(SuggestedCheck::preventsInputs)) {
      packages().forEach(directory -> share(directory, Need.FILES));
    }
  }

  /** Returns whether a workspace with these directories gets a check for each package. Otherwise, it is checked as a whole. */
  static boolean isDivisible(Project project, Collection<String> directories) {
    if (directories.size() > MAX_PACKAGES) {
      project.note("A workspace with more than " + MAX_PACKAGES + " packages is checked as a whole.");
      return false;
    }
    return directories.stream().anyMatch(directory -> !directory.equals(ROOT));
  }

  /** Returns every package, sorted, so the root is first. */
  List<String> packages() {
    return List.copyOf(names.keySet());
  }

  /** Returns the packages other than the root. */
  List<String> members() {
    return below(ROOT);
  }

  List<String> below(String directory) {
    return names.keySet().stream().filter(other -> !other.equals(directory) && other.startsWith(Project.join(directory, ""))).toList();
  }

  String name(String directory) {
    return names.getOrDefault(directory, "");
  }

  List<String> named(String name) {
    return name.isEmpty() ? List.of() : names.keySet().stream().filter(directory -> name(directory).equals(name)).toList();
  }

  PackageContents contents() {
    return contents;
  }

  void add(String dependent, String dependency, Need need) {
    needs.computeIfAbsent(dependent, key -> new TreeMap<>()).merge(dependency, need, Workspace::stronger);
  }

  /** Makes every package need this one. */
  void share(String dependency, Need need) {
    shared.merge(dependency, need, Workspace::stronger);
  }

  /** Returns the packages whose contents the package's check does not see. */
  List<String> unrelated(String directory) {
    Set<String> needed = closure(List.of(directory), Need.FILES);
    return names.keySet().stream().filter(other -> !needed.contains(other)).toList();
  }

  /** Returns the packages and their transitive dependencies, each after its own dependencies as far as cycles allow. */
  List<String> buildOrder(List<String> directories) {
    Set<String> waiting = closure(directories, Need.DEVELOPMENT);
    List<String> order = new ArrayList<>();
    while (!waiting.isEmpty()) {
      Stream<String> ready = Stream.of(Need.DEVELOPMENT, Need.RUNTIME).flatMap(
          weakest -> waiting.stream().filter(each -> dependencies(each, weakest).noneMatch(other -> !other.equals(each) && waiting.contains(other))));
      String next = ready.findFirst().orElse(waiting.iterator().next());
      waiting.remove(next);
      order.add(next);
    }
    return order;
  }

  /** Returns the check of a package. Its inputs are all files except the contents of unrelated packages, so that no shared file can be missing. */
  SuggestedCheck check(String directory, List<String> script) {
    String last = directory.substring(directory.lastIndexOf('/') + 1);
    boolean unique = members().stream().filter(other -> ("/" + other).endsWith("/" + last)).count() == 1;
    return SuggestedCheck.of(directory.equals(ROOT) ? "root" : unique ? last : directory, script).excluding(contents.patterns(unrelated(directory)));
  }

  private Set<String> closure(List<String> directories, Need weakest) {
    Set<String> found = new TreeSet<>(directories);
    Deque<String> pending = new ArrayDeque<>(found);
    while (!pending.isEmpty()) {
      dependencies(pending.remove(), weakest).filter(found::add).forEach(pending::add);
    }
    return found;
  }

  private Stream<String> dependencies(String directory, Need weakest) {
    return Stream.concat(needs.getOrDefault(directory, Map.of()).entrySet().stream(), shared.entrySet().stream())
        .filter(entry -> entry.getValue().compareTo(weakest) <= 0).map(Map.Entry::getKey);
  }

  private static Need stronger(Need one, Need other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
