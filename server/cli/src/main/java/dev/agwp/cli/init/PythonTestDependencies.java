package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the dependency groups, extras and requirements files that a Python project's tests need. */
final class PythonTestDependencies {
  enum Kind { GROUP, EXTRA, FILE }

  private static final Pattern TEST_NAME = Pattern.compile("(?<![a-z])test(s|ing)?(?![a-z])");
  private static final Pattern DEVELOPMENT_NAME = Pattern.compile("(?<![a-z])dev(elop(ment)?)?(?![a-z])");
  private static final String REQUIREMENTS_FILES =
      "([\\w.-]+[-_.]requirements|requirements[-_./][\\w.-]+|test(s|ing)?/requirements)\\.txt";
  /** A key of extras_require, in the syntax of setup.py or setup.cfg. */
  private static final Pattern SETUPTOOLS_EXTRA = Pattern.compile("(?<![\\w.-])(test|tests|testing|dev)['\"]?\\s*[:=]");
  /** What uv and Poetry install without an option. */
  private static final List<String> DEFAULT_DEPENDENCIES =
      List.of("/project/dependencies", "/tool/uv/dev-dependencies", "/tool/poetry/dependencies", "/tool/poetry/dev-dependencies");

  private record Source(Kind kind, String name, boolean hasPytest) {}

  private final List<Source> selected = new ArrayList<>();
  private final boolean hasPytest;

  /** @param readsFiles whether the installer is pip, which also uses requirements files and setuptools' extras */
  PythonTestDependencies(Project project, JsonNode pyproject, boolean readsFiles) {
    List<Source> all = Stream.concat(declared(pyproject), readsFiles ? inFiles(project) : Stream.empty()).toList();
    selected.addAll(named(TEST_NAME, all));
    if (selected.isEmpty()) {
      selected.addAll(named(DEVELOPMENT_NAME, all));
    }
    boolean byDefault = DEFAULT_DEPENDENCIES.stream().anyMatch(pointer -> pyproject.at(pointer).toString().contains("pytest"))
        || (readsFiles && project.text("requirements.txt").contains("pytest"));
    if (!byDefault && selected.stream().noneMatch(Source::hasPytest)) {
      Stream.concat(named(DEVELOPMENT_NAME, all).stream(), all.stream()).filter(Source::hasPytest).findFirst().ifPresent(selected::add);
    }
    hasPytest = byDefault || selected.stream().anyMatch(Source::hasPytest);
  }

  /** Returns names that need no quoting in a shell. */
  List<String> names(Kind kind) {
    return selected.stream().filter(source -> source.kind() == kind).map(Source::name).distinct().toList();
  }

  /** Returns whether the selection installs pytest. */
  boolean hasPytest() {
    return hasPytest;
  }

  /** Of names such as test and test-gpu, only the shortest counts, because the others tend to be heavy or to conflict. */
  private static List<Source> named(Pattern name, List<Source> all) {
    List<Source> matching = all.stream().filter(source -> name.matcher(source.name()).find()).toList();
    return matching.stream().filter(source -> matching.stream()
        .noneMatch(other -> other.kind() == source.kind() && other.name().length() < source.name().length())).toList();
  }

  private static Stream<Source> declared(JsonNode pyproject) {
    return Stream
        .of(Map.entry("/dependency-groups", Kind.GROUP), Map.entry("/tool/poetry/group", Kind.GROUP),
            Map.entry("/project/optional-dependencies", Kind.EXTRA), Map.entry("/tool/poetry/extras", Kind.EXTRA))
        .flatMap(table -> pyproject.at(table.getKey()).propertyStream().filter(entry -> entry.getKey().matches("\\w[\\w.-]*"))
            .map(entry -> new Source(table.getValue(), entry.getKey(), entry.getValue().toString().contains("pytest"))));
  }

  private static Stream<Source> inFiles(Project project) {
    Stream<Source> extras = Stream.of("setup.py", "setup.cfg").map(project::text).filter(text -> text.contains("extras_require"))
        .flatMap(text -> SETUPTOOLS_EXTRA.matcher(text).results().map(key -> new Source(Kind.EXTRA, key.group(1), false)));
    return Stream.concat(extras,
        project.find(REQUIREMENTS_FILES).stream().map(file -> new Source(Kind.FILE, file, project.text(file).contains("pytest"))));
  }
}
