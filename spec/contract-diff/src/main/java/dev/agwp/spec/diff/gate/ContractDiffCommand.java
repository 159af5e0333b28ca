package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.consumers.Traffic;
import dev.agwp.spec.diff.consumers.Traffic.Use;
import dev.agwp.spec.diff.gate.Approvals.Accepted;
import dev.agwp.spec.diff.gate.DocumentFinder.Selected;
import dev.agwp.spec.diff.lint.LintRule;
import dev.agwp.spec.diff.report.Comparison;
import dev.agwp.spec.diff.report.DocumentResult;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.report.Format;
import dev.agwp.spec.diff.report.Report;
import dev.agwp.spec.diff.report.Severity;
import dev.agwp.spec.diff.source.Background;
import dev.agwp.spec.text.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The command {@code contract-diff}: tells what changed between two OpenAPI documents, and by its exit status whether that breaks anybody. */
@Command(
    name = "contract-diff",
    mixinStandardHelpOptions = true,
    versionProvider = ContractDiffCommand.Version.class,
    usageHelpAutoWidth = true,
    description = {
        "Compares two OpenAPI documents and reports what changed and what each change breaks. Reads OpenAPI 3.0 to 3.2 and Swagger 2.0, "
            + "as YAML or JSON, in one or several files.",
        ""},
    footer = {"", "Other commands, each with --help: accept, changelog, lint.",
        "", "Options can also be set in contract-diff.yaml (or .yml) in the working directory. The command line overrides that file.",
        "", "Exit status: 0 if the check passes, 1 if a change fails it, 2 for invalid usage or input."})
public class ContractDiffCommand implements Callable<Integer> {
  private static final int BREAKS = 1;

  @Parameters(index = "0", arity = "0..1", paramLabel = "BEFORE",
      description = "The old document: a file, a file in a git revision such as origin/main:api/openapi.yaml, or - for standard input.")
  private String before;

  @Parameters(index = "1", arity = "0..1", paramLabel = "AFTER", description = "The new document, in any of the same forms.")
  private String after;

  @Option(names = "--base", paramLabel = "REVISION", description = "The git revision to compare --documents with, such as origin/main.")
  private String base;

  @Option(names = "--documents", paramLabel = "PATTERN", arity = "1..*", split = ",",
      description = "Instead of BEFORE and AFTER: paths or quoted globs (*, **) of documents to compare with their versions in --base. "
          + "A new document passes if git tracks it, and a deleted one is a break.")
  private List<String> documents = List.of();

  @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "table",
      description = "table (terminal), oneline (editors), markdown (pull requests), changelog, html (standalone page), json (scripts), "
          + "sarif (code scanning), github (workflow annotations), junit (test reports) or accepted (entries for --accepted). "
          + "Default: ${DEFAULT-VALUE}.")
  private Format format;

  @Option(names = "--all",
      description = "List each change separately in the table and markdown formats. Default: group equal changes and abridge long lists.")
  private boolean listAll;

  @Mixin
  private AcceptOptions accepted;

  @Option(names = "--breaks", paramLabel = "KIND", split = ",",
      description = "The kinds of break that fail the check: old-clients, generated-source, wire-only (Protobuf) or old-servers (a new "
          + "client calls a server that is not upgraded). Other kinds are warnings, but old-servers is compatible. Default: all but old-servers.")
  private Set<Breaks> breaks = EnumSet.of(Breaks.OLD_CLIENTS, Breaks.GENERATED_SOURCE, Breaks.WIRE_ONLY);

  @Option(names = "--severity", paramLabel = "RULE=SEVERITY", split = ",",
      description = "The severity for a rule id: error (fails the check), warning, info or none (not reported). "
          + "Default: error for breaking changes and not-compared, otherwise info.")
  private Map<Rule, Severity> severities = Map.of();

  @Mixin
  private ScopeOptions scope;

  @Option(names = "--consumers", paramLabel = "FILE", split = ",",
      description = "Traffic that shows which clients each break affects: an access log, a HAR file, /metrics of an AGWP server, or lines "
          + "such as \"billing-worker completeJob outcome summary\". Default: none.")
  private List<String> consumers = List.of();

  @Option(names = "--version-rule",
      description = "Check info.version against Semantic Versioning: a breaking change requires a new major version and then passes; "
          + "an addition requires a new minor version. After a pre-release such as 2.0.0-rc.1, the same changes are allowed as in its release. "
          + "Default: versions are not compared.")
  private boolean versionRule;

  @Option(names = "--output", paramLabel = "FILE", description = "Where to write the report. Default: standard output.")
  private Path output;

  @Spec
  CommandSpec command;

  private final Path folder;
  private final InputStream standardInput;
  private boolean printsToProcessOutput;

  ContractDiffCommand(Path folder, InputStream standardInput) {
    this.folder = folder;
    this.standardInput = standardInput;
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = ContractDiffCommand.class.getPackage().getImplementationVersion();
      return new String[] {"contract-diff " + (version == null ? "(not packaged)" : version)};
    }
  }

  public static void main(String[] args) {
    Background.start(Rehearsal::run);
    System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
    System.exit(execute(Path.of(""), System.in, System.out, System.err, args));
  }

  /**
   * Runs the command in this JVM and returns its exit status.
   *
   * @param folder from which files are named
   */
  public static int execute(Path folder, InputStream in, PrintStream out, PrintStream err, String... args) {
    // Not subcommands of picocli: it would inspect all of them at each start, and ask for BEFORE and AFTER with each.
    Object chosen = switch (args.length == 0 ? "" : args[0]) {
      case "accept" -> new AcceptCommand(folder, in);
      case "changelog" -> new ChangelogCommand(folder, in);
      case "lint" -> new LintCommand(folder, in);
      default -> new ContractDiffCommand(folder, in);
    };
    if (chosen instanceof ContractDiffCommand comparison) {
      comparison.printsToProcessOutput = out == System.out;
    }
    CommandLine line = new CommandLine(chosen)
        .registerConverter(Breaks.class, converter(Breaks::of))
        .registerConverter(Rule.class, converter(Rule::of))
        .registerConverter(LintRule.class, converter(LintRule::of))
        .setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
        .setErr(oneLineEach(err))
        .setExitCodeExceptionMapper(unforeseen -> CommandLine.ExitCode.USAGE)
        .setExecutionExceptionHandler((failed, command, parsed) -> {
          if (!(failed instanceof IllegalArgumentException || failed instanceof IOException)) {
            // picocli would print the trace unfiltered, and its message may quote a document.
            StringWriter trace = new StringWriter();
            failed.printStackTrace(new PrintWriter(trace));
            trace.toString().replace("\t", "  ").lines().forEach(command.getErr()::println);
            return CommandLine.ExitCode.USAGE;
          }
          command.getErr().println(failed.getMessage() + (failed instanceof InvalidPathException ? "; try LC_ALL=C.UTF-8" : ""));
          return CommandLine.ExitCode.USAGE;
        })
        .setParameterExceptionHandler((wrong, given) -> {
          wrong.getCommandLine().getErr().println(wrong.getMessage());
          wrong.getCommandLine().getErr().println("See " + wrong.getCommandLine().getCommandName() + " --help.");
          return CommandLine.ExitCode.USAGE;
        });
    try {
      line.setDefaultValueProvider(Settings.of(folder, line.getCommandSpec()));
    } catch (IllegalArgumentException malformed) {
      line.getErr().println(malformed.getMessage());
      return CommandLine.ExitCode.USAGE;
    }
    try {
      int status = line.execute(chosen.getClass() == ContractDiffCommand.class ? args : Arrays.copyOfRange(args, 1, args.length));
      if (status == 0 && out.checkError()) {
        line.getErr().println("cannot write to standard output: the disk may be full or the pipe closed");
        return CommandLine.ExitCode.USAGE;
      }
      return status;
    } catch (OutOfMemoryError | StackOverflowError exhausted) {
      // The JVM would end with 1, which says that something breaks.
      line.getErr().println("the documents are too large or too deep for this JVM (" + exhausted + "): try java -Xmx2g -Xss16m");
      return CommandLine.ExitCode.USAGE;
    }
  }

  /** Errors quote documents, which may be a stranger's. */
  private static PrintWriter oneLineEach(PrintStream err) {
    return new PrintWriter(err, true, StandardCharsets.UTF_8) {
      @Override
      public void println(String line) {
        super.println(Finding.line(String.valueOf(line)));
      }
    };
  }

  private static <T> ITypeConverter<T> converter(Function<String, T> parse) {
    return text -> {
      try {
        return parse.apply(text);
      } catch (IllegalArgumentException unknown) {
        throw new TypeConversionException(unknown.getMessage());
      }
    };
  }

  @Override
  public Integer call() throws IOException {
    if (breaks.isEmpty()) {
      throw new IllegalArgumentException("--breaks is empty: specify at least one kind, such as old-clients");
    }
    return selectsDocuments() ? compareDocuments() : comparePair();
  }

  /** Either form on the command line overrides the other form in the configuration. */
  private boolean selectsDocuments() {
    ParseResult given = command.commandLine().getParseResult();
    boolean givenPair = !given.matchedPositionals().isEmpty();
    boolean givenDocuments = given.hasMatchedOption("--documents") || given.hasMatchedOption("--base");
    boolean pair = givenPair || (!givenDocuments && (before != null || after != null));
    boolean several = givenDocuments || (!givenPair && !documents.isEmpty());
    if (pair && several) {
      throw new ParameterException(command.commandLine(), "Specify either BEFORE and AFTER, or --base and --documents.");
    }
    return several;
  }

  private int compareDocuments() throws IOException {
    if (base == null || base.isBlank() || documents.isEmpty()) {
      throw new ParameterException(command.commandLine(), "Missing " + (documents.isEmpty() ? "--documents for --base" : "--base for --documents"));
    }
    List<Selected> selected = DocumentFinder.find(folder, base, documents);
    checkOutput(selected.stream().map(document -> new Origin(folder, document.path())).toList());
    Check check = newCheck(selected.size());
    List<DocumentResult> results = new ArrayList<>();
    for (Selected document : selected) {
      try {
        results.add(new DocumentResult(document.path(), document.basePath(), document.status(), compare(document, check)));
      } catch (IllegalArgumentException invalid) {
        String message = String.valueOf(invalid.getMessage());
        command.commandLine().getErr().println(message.contains(document.path()) ? message : document.path() + ": " + message);
      }
    }
    // A report that omits a document could be read as a pass.
    return results.size() < selected.size() ? CommandLine.ExitCode.USAGE : report(results, check);
  }

  private Comparison compare(Selected document, Check check) {
    Origin older = new Origin(folder, DocumentFinder.inRevision(base, document.basePath()));
    Origin newer = new Origin(folder, document.path());
    return switch (document.status()) {
      case added -> check.added(read(newer));
      case deleted -> check.deleted(readBase(older));
      case existing, moved -> compare(older, newer, check);
    };
  }

  private int comparePair() throws IOException {
    if (before == null || after == null) {
      throw new ParameterException(command.commandLine(), before == null && after == null ? "Missing required parameters: 'BEFORE', 'AFTER'"
          : "Missing required parameter: " + (before == null ? "'BEFORE'" : "'AFTER'"));
    }
    Origin older = new Origin(folder, before);
    Origin newer = new Origin(folder, after);
    if (older.isStandardInput() && newer.isStandardInput()) {
      throw new IllegalArgumentException("only one of the documents can come from standard input");
    }
    if (command.commandLine().getParseResult().matchedPositionals().size() == 1 && older.isSameFile(newer)) {
      throw new IllegalArgumentException(before + " would be compared with itself, because it is also AFTER in " + Settings.FILE
          + "; specify both or none");
    }
    if (older.isStaged()) {
      command.commandLine().getErr().println(before + " names no revision, so the staged file is used instead of a commit; is a variable empty?");
    }
    checkOutput(List.of(older, newer));
    Check check = newCheck(1);
    return report(List.of(DocumentResult.ofPair(compare(older, newer, check))), check);
  }

  private Comparison compare(Origin older, Origin newer, Check check) {
    Supplier<Input> second = Background.start(() -> read(newer));
    return check.compare(readBase(older), second.get());
  }

  private BaseDocument readBase(Origin document) {
    return new BaseDocument(document, standardInput, scope.leftOut());
  }

  private Input read(Origin document) {
    return new Input(document, standardInput, scope.leftOut());
  }

  boolean createsAcceptedFile() {
    return false;
  }

  private Check newCheck(int documentCount) {
    Approvals approvals = accepted.read(folder, standardInput, documentCount, createsAcceptedFile());
    List<Use> uses = consumers.stream().flatMap(file -> new Origin(folder, file).parse(standardInput, Traffic::parse).stream()).toList();
    return new Check(new Gate(breaks, severities(), Accepted.NONE, versionRule), scope.policy(), uses, approvals);
  }

  private void checkOutput(List<Origin> inputs) {
    if (output == null) {
      return;
    }
    Origin written = new Origin(folder, Path.of(".").resolve(output).toString());
    if (inputs.stream().anyMatch(written::isSameFile)) {
      throw new IllegalArgumentException("--output " + output + " is one of the documents");
    }
    if (written.isSameFile(accepted.file(folder))) {
      throw new IllegalArgumentException("--output " + output + " would overwrite the accepted breaks; write to another file and append it");
    }
    if (!Files.isDirectory(folder.resolve(output).toAbsolutePath().resolveSibling("."))) {
      throw new IllegalArgumentException("--output " + output + ": create its directory first");
    }
  }

  int report(List<DocumentResult> results, Check check) throws IOException {
    Report report = check.report(results);
    Approvals approvals = check.approvals();
    print(format == Format.accepted ? approvals.entries(report, "", "") : format.write(report, listAll, this::width));
    check.warnings().forEach(command.commandLine().getErr()::println);
    approvals.warnings().forEach(command.commandLine().getErr()::println);
    boolean fails = report.fails();
    if (approvals.acceptsAllBreaks(report)) {
      command.commandLine().getErr().println("All breaking changes are accepted by " + approvals.file() + ".");
    }
    if (fails && output != null) {
      command.commandLine().getErr().println("The check failed. See the report in " + output + ".");
    }
    return fails ? BREAKS : 0;
  }

  /** A rule inherits the severity of the rule that it refines. A notice period allows removals once the period is over. */
  private Map<Rule, Severity> severities() {
    Map<Rule, Severity> all = new HashMap<>(severities);
    for (Rule rule : Rule.values()) {
      Severity inherited = rule.earlier().map(severities::get).orElse(null);
      if (rule.isRetirement() && scope.policy().deprecationDays() != null && inherited != Severity.none) {
        all.putIfAbsent(rule, Severity.info);
      } else if (inherited != null) {
        all.putIfAbsent(rule, inherited);
      }
    }
    return all;
  }

  private int width() {
    return printsToProcessOutput && output == null ? Terminal.width(command.usageMessage()::width) : Terminal.UNLIMITED_WIDTH;
  }

  private void print(String text) throws IOException {
    if (output == null) {
      command.commandLine().getOut().print(text);
      command.commandLine().getOut().flush();
    } else {
      // Unlike writeString, this takes a text that was shortened in the middle of a surrogate pair.
      Files.write(folder.resolve(output), text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
