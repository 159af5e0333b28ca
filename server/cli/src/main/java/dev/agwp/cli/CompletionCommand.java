package dev.agwp.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp completion}. */
@Command(
    name = CompletionCommand.NAME,
    mixinStandardHelpOptions = true,
    usageHelpAutoWidth = true,
    description = "Prints a shell completion script for ${ROOT-COMMAND-NAME}.",
    footer = {
        "",
        "bash: in ~/.bashrc    source <(${ROOT-COMMAND-NAME} completion bash)",
        "zsh:  in ~/.zshrc     source <(${ROOT-COMMAND-NAME} completion zsh)",
        "fish: once            ${ROOT-COMMAND-NAME} completion fish > ~/.config/fish/completions/${ROOT-COMMAND-NAME}.fish"})
public final class CompletionCommand implements Callable<Integer> {
  public static final String NAME = "completion";

  enum Shell { bash, zsh, fish }

  @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
  private Shell shell;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    CommandLine all = command.root().commandLine();
    if (shell == Shell.fish) {
      all.getOut().println("complete -c " + all.getCommandName() + " -f");
      all.getOut().print(fish(all.getCommandSpec()));
    } else {
      // Its first lines make zsh understand the rest.
      all.getOut().print(AutoComplete.bash(all.getCommandName(), all));
    }
    return CommandLine.ExitCode.OK;
  }

  /** Returns the fish completions for the subcommands and options of a command. */
  public static String fish(CommandSpec root) {
    StringWriter script = new StringWriter();
    printFish(new PrintWriter(script), root, "");
    return script.toString();
  }

  /** @param before the condition that the words before the cursor name this command, and "; and " */
  private static void printFish(PrintWriter out, CommandSpec at, String before) {
    String here = "complete -c " + at.root().name() + " -n '" + before + "not __fish_seen_subcommand_from "
        + String.join(" ", at.subcommands().keySet()) + "' ";
    at.subcommands().forEach((name, below) -> {
      out.println(here + "-a " + name + " -d " + quoted(below.getCommandSpec().usageMessage().description()));
      printFish(out, below.getCommandSpec(), before + "__fish_seen_subcommand_from " + name + "; and ");
    });
    for (OptionSpec option : at.options()) {
      out.println(here + "-l " + option.longestName().substring(2) + (option.arity().min() > 0 ? " -r" : "")
          + (option.paramLabel().equals("FILE") ? " -F" : "") + " -d " + quoted(option.description()));
    }
  }

  /** The first sentence. */
  private static String quoted(String... description) {
    String first = description.length == 0 ? "" : description[0].split("(?<=\\.) ")[0];
    return "'" + first.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
