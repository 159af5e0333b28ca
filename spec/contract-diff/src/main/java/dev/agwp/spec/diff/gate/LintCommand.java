package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.lint.Lint;
import dev.agwp.spec.diff.lint.Lint.Hazard;
import dev.agwp.spec.diff.lint.LintRule;
import dev.agwp.spec.diff.report.Diagnostic;
import dev.agwp.spec.diff.report.SarifReport;
import dev.agwp.spec.diff.report.Severity;
import dev.agwp.spec.diff.source.Location;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code contract-diff lint}. */
@Command(name = "contract-diff lint", mixinStandardHelpOptions = true, versionProvider = ContractDiffCommand.Version.class, usageHelpAutoWidth = true,
    description = "Finds designs in an OpenAPI document that make later changes breaking.",
    footer = {"", "The lint section of contract-diff.yaml can set these options. Exit status: 0 no errors; 1 errors; 2 invalid usage or input."})
final class LintCommand implements Callable<Integer> {
  enum LintFormat { oneline, github, sarif }

  @Parameters(paramLabel = "DOCUMENT", description = "A file, a file in a git revision, or - for standard input.")
  private String document;

  @Option(names = "--baseline", paramLabel = "DOCUMENT",
      description = "A released document. Its findings are not reported, because fixing them would be a breaking change. Default: none.")
  private String baseline;

  @Option(names = "--severity", paramLabel = "RULE=SEVERITY", split = ",", description = "error, warning, info or none, by rule. Default: error.")
  private Map<LintRule, Severity> severities = Map.of();

  @Option(names = "--ignore", paramLabel = "RULE:PLACE", split = ",",
      description = "Findings to ignore; * matches any text, as in int64-in-json:Stats.*. Default: none.")
  private List<String> ignored = List.of();

  @Option(names = "--format", paramLabel = "FORMAT", description = "oneline, github or sarif. Default: oneline.")
  private LintFormat format = LintFormat.oneline;

  @Spec
  private CommandSpec command;

  private final Path folder;
  private final InputStream standardInput;

  LintCommand(Path folder, InputStream standardInput) {
    this.folder = folder;
    this.standardInput = standardInput;
  }

  @Override
  public Integer call() {
    Input input = read(document);
    List<Hazard> hazards = new ArrayList<>(Lint.of(input.contract()));
    for (String entry : ignored) {
      Pattern pattern = LeftOut.pattern(entry);
      if (!hazards.removeIf(hazard -> pattern.matcher(hazard.rule().id() + ":" + hazard.place()).matches())) {
        command.commandLine().getErr().println("--ignore " + entry + " matches nothing: remove it, or write it as RULE:PLACE");
      }
    }
    if (baseline != null) {
      hazards.removeAll(Set.copyOf(Lint.of(read(baseline).contract())));
    }
    Function<String, Location> lines = input.linesOfPlaces();
    List<Diagnostic> found = hazards.stream().map(hazard -> diagnostic(hazard, lines.apply(hazard.place())))
        .filter(each -> each.severity() != Severity.none)
        .sorted(Comparator.comparing((Diagnostic each) -> each.at().file()).thenComparingInt(each -> each.at().line())).toList();
    command.commandLine().getOut().append(report(found)).flush();
    return found.stream().anyMatch(each -> each.severity() == Severity.error) ? 1 : 0;
  }

  private Input read(String name) {
    return new Input(new Origin(folder, name), standardInput, LeftOut.of(Set.of()));
  }

  private Diagnostic diagnostic(Hazard hazard, Location at) {
    LintRule rule = hazard.rule();
    return new Diagnostic(rule.id(), rule.reason(), severities.getOrDefault(rule, Severity.error), hazard.place(),
        hazard.place() + ": " + rule.reason() + ".", at, null, hazard.place());
  }

  private String report(List<Diagnostic> found) {
    return switch (format) {
      case oneline -> found.stream().map(Diagnostic::line).collect(Collectors.joining());
      case github -> found.stream().map(Diagnostic::annotation).collect(Collectors.joining());
      case sarif -> SarifReport.log(command.name(), found);
    };
  }
}
