import dev.agwp.app.Main;
import dev.agwp.cli.CompletionCommand;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Writes the completion scripts of all commands into the directory given as the argument. The build runs this file against the runnable jars. */
final class WriteCompletions {
  private WriteCompletions() {}

  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    Path directory = Files.createDirectories(Path.of(args[0]));
    CommandLine contractDiff = diffCommand("ContractDiffCommand")
        .addSubcommand("changelog", diffCommand("ChangelogCommand"))
        .addSubcommand("lint", diffCommand("LintCommand"));
    for (CommandLine command : List.of(Main.commandLine(), command("dev.agwp.cli.Agwp"), command("dev.agwp.sdk.worker.AgWorker"),
        command("dev.agwp.sdk.worker.AgLease"), contractDiff)) {
      String name = command.getCommandName();
      // picocli turns off the fallback to file names, which the arguments of contract-diff, ag-worker and ag-lease need.
      Files.writeString(directory.resolve(name + ".bash"), AutoComplete.bash(name, command).replace("compopt +o default", "compopt -o default"));
      Files.writeString(directory.resolve(name + ".fish"), CompletionCommand.fish(command.getCommandSpec()));
    }
  }

  // Reflection keeps the command classes and their constructors out of the public API.
  private static CommandLine command(String className) throws ClassNotFoundException {
    return new CommandLine(Class.forName(className));
  }

  private static CommandLine diffCommand(String simpleName) throws ReflectiveOperationException {
    Constructor<?> constructor = Class.forName("dev.agwp.spec.diff.gate." + simpleName).getDeclaredConstructor(Path.class, InputStream.class);
    constructor.setAccessible(true);
    return new CommandLine(constructor.newInstance(Path.of(""), InputStream.nullInputStream()));
  }
}
