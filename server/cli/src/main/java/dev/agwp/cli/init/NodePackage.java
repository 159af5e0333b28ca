package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.DisplayText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A {@code package.json}, and the commands that run its scripts to their end. */
record NodePackage(Project project, PackageManager manager, String directory, JsonNode manifest) {
  static final String MANIFEST = "package.json";

  /** A script that only calls another one. */
  private static final Pattern ALIAS = Pattern.compile("(?:npm|pnpm|yarn)(?: run(?:-script)?)? (\\S+)");
  private static final Pattern CALLER = Pattern.compile("\\b(npm|pnpm|yarn|run-[sp]|npm-run-all2?|concurrently|node --run)\\b");
  private static final Pattern FAN_OUT = Pattern.compile("\\b(turbo|lerna|nx|lage|wsrun|moon)\\s|\\byarn workspaces?\\s"
      + "|\\b(npm|pnpm)\\s(.*\\s)?(-r|--recursive|--filter|-F|--workspaces?|-ws|--ws)(?![\\w-])|\\bnpm\\s(.*\\s)?-w\\s");

  /** What a check does, with the names of its script in order of preference. */
  enum Step {
    LINT("lint"), BUILD("build"), TYPECHECK("typecheck", "type-check", "check-types"), TEST("test:ci", "test-ci", "ci:test", "test");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> scripts;

    Step(String... scripts) {
      this.scripts = List.of(scripts);
    }
  }

  String name() {
    return manifest.path("name").asText();
  }

  String script(String name) {
    return manifest.path("scripts").path(name).asText().strip();
  }

  /** Returns the command for a step, unless the package has no such script that can fail and that ends. */
  Optional<String> command(Step step) {
    return usable(step).flatMap(script -> {
      Optional<String> command = runOnce(script, new HashSet<>());
      if (command.isEmpty()) {
        project.note("Omitted the script " + script + " of " + DisplayText.printable(Project.join(directory, MANIFEST))
            + ", because it runs in watch mode and would never end.");
      }
      return command.stream();
    }).findFirst();
  }

  /** Returns whether the step's script only runs the same step in other packages, possibly after building them. */
  boolean onlyFansOut(Step step) {
    List<String> commands = usable(step).limit(1).flatMap(script -> commands(script, new HashSet<>()))
        .filter(command -> ShellCommands.checksSomething(command) && called(command).isEmpty()).toList();
    return commands.stream().allMatch(FAN_OUT.asPredicate()) && commands.stream().flatMap(NodePackage::words).anyMatch(step.scripts::contains);
  }

  /** Returns whether any step has a script that can fail, even if it never ends. */
  boolean hasSteps() {
    return Stream.of(Step.values()).flatMap(this::usable).findAny().isPresent();
  }

  private Stream<String> usable(Step step) {
    return step.scripts.stream().filter(name -> ShellCommands.checksSomething(script(name)));
  }

  private Optional<String> runOnce(String name, Set<String> visited) {
    boolean karmaRunsOnce = script(name).contains("karma") && project.mentions(
        project.filesIn(directory).stream().filter(Project.matcher(".*karma[^/]*\\.[cm]?[jt]s")).toList(), "singleRun\\s*:\\s*true");
    List<String> watching = commands(name, new HashSet<>()).filter(command -> WatchMode.override(command, karmaRunsOnce).isPresent()).toList();
    if (watching.isEmpty()) {
      return Optional.of(manager.run(directory, name(), name, ""));
    }
    Matcher alias = ALIAS.matcher(script(name));
    if (alias.matches() && visited.add(name) && !script(alias.group(1)).isEmpty()) {
      return runOnce(alias.group(1), visited);
    }
    // Arguments reach only the last command.
    List<String> own = ShellCommands.split(script(name));
    String last = own.get(own.size() - 1);
    if (!watching.equals(List.of(last)) || last.matches(".*\\b(concurrently|nodemon|chokidar|onchange|sh -c)\\b.*")) {
      return Optional.empty();
    }
    return WatchMode.override(last, karmaRunsOnce).filter(arguments -> !arguments.isEmpty())
        .map(arguments -> manager.run(directory, name(), name, arguments))
        .or(() -> WatchMode.withoutNodeOptions(script(name)).filter(command -> own.size() == 1 && !command.contains("--watch"))
            .map(command -> directory.isEmpty() ? command : "(cd " + ShellCommands.path(directory) + " && " + command + ")"));
  }

  /** Returns the simple commands of a script, of its hooks, and of the scripts that these call. */
  private Stream<String> commands(String name, Set<String> visited) {
    List<String> commands = new ArrayList<>();
    if (visited.add(name)) {
      for (String command : Stream.of("pre" + name, name, "post" + name).flatMap(each -> ShellCommands.split(script(each)).stream()).toList()) {
        commands.add(command);
        called(command).forEach(other -> commands(other, visited).forEach(commands::add));
      }
    }
    return commands.stream();
  }

  /** Returns the scripts of this package that a simple command calls. */
  private List<String> called(String command) {
    Matcher caller = CALLER.matcher(command);
    if (!caller.find() || FAN_OUT.matcher(command).find()) {
      return List.of();
    }
    return words(command.substring(caller.end())).map(word -> word.replaceFirst("^(npm|pnpm|yarn):", ""))
        .flatMap(word -> manifest.path("scripts").propertyStream().map(script -> script.getKey())
            .filter(script -> word.endsWith("*") ? script.startsWith(word.replace("*", "")) : script.equals(word)))
        .toList();
  }

  private static Stream<String> words(String command) {
    return Stream.of(command.split("[\\s\"'=,]+"));
  }
}
