package dev.agwp.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/** The names that scripts and dashboards rely on, as {@code spec/promised-names} lists them. */
public final class PromisedNames {
  private static final Path DIRECTORY = Path.of("../spec/promised-names");

  private PromisedNames() {}

  /** Fails if a listed name is gone, or if a name is not listed yet. */
  public static void assertListed(String list, Collection<String> names) throws IOException {
    Files.write(Files.createDirectories(Path.of("target/promised-names")).resolve(list + ".txt"), new TreeSet<>(names));
    List<String> promised = read(list);

    assertThat(promised).filteredOn(name -> !names.contains(name)).as("promised names that are gone").isEmpty();
    assertThat(names).filteredOn(name -> !promised.contains(name)).as("new names: add them to spec/promised-names/" + list + ".txt").isEmpty();
  }

  public static List<String> read(String list) throws IOException {
    return Files.readAllLines(DIRECTORY.resolve(list + ".txt"));
  }

  /** Each command and subcommand, alone and with each name of each of its options. */
  public static Set<String> ofCommands(CommandLine... commands) {
    Set<String> names = new TreeSet<>();
    for (CommandLine command : commands) {
      String name = command.getCommandSpec().qualifiedName();
      names.add(name);
      command.getCommandSpec().optionsMap().keySet().forEach(option -> names.add(name + " " + option));
      names.addAll(ofCommands(command.getSubcommands().values().toArray(CommandLine[]::new)));
    }
    return names;
  }
}
