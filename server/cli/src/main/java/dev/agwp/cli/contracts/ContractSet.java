package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.contracts.SetReport.Outcome;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.CheckQueueContractRequest;
import dev.agwp.sdk.model.ContractCheck;
import dev.agwp.sdk.model.QueueContract;
import dev.agwp.sdk.model.SetQueueContractRequest;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp queues contract set}. */
@Command(
    name = "set",
    description = "Compares a document with a queue's contract, reports which programs each change breaks, checks the unfinished jobs and "
        + "schedules, and stores the document if nothing blocks the change.",
    footer = {"", "Exit status: 0 stored, unchanged or would be stored, 1 refused, 2 invalid input or failed request, 69 no response."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class ContractSet extends RemoteCommand {
  private static final int NO_VERDICT = 2;

  @Parameters(index = "0", paramLabel = "QUEUE", description = "Queue name. The queue does not have to exist yet.")
  private String queue;

  @Parameters(index = "1", paramLabel = "FILE", description = "The OpenAPI document in YAML or JSON, or - for standard input.")
  private Path path;

  @Option(names = "--dry-run", description = "Report the outcome, but change nothing. Needs the read scope instead of operate.")
  private boolean dryRun;

  @Option(names = "--workers-deployed", description = "Confirm that all workers can read the new payloads and return the new results.")
  private boolean workersDeployed;

  @Option(names = "--accept-breaks", description = "Accept changes that break old producers or readers of results, or that cannot be compared.")
  private boolean acceptBreaks;

  @Option(names = "--force", description = "Store the contract even if unfinished jobs or schedules do not fit. Implies no other option.")
  private boolean force;

  @Option(names = "--json", description = "Print the report as one line of JSON.")
  private boolean json;

  @Override
  protected int run(Server server) {
    ContractFile file;
    try {
      file = ContractFile.read(path);
    } catch (InvalidInputException invalid) {
      err().println(invalid.getMessage());
      return NO_VERDICT;
    }
    try {
      SetReport report = set(server, file);
      (json ? List.of(Json.line(report.json())) : report.lines()).forEach(out()::println);
      return report.isSuccess() ? DONE : NOT_DONE;
    } catch (AgwpException failure) {
      return explain(server, file, failure);
    }
  }

  private SetReport set(Server server, ContractFile file) {
    Optional<QueueContract> current = ContractCommand.ifPresent(() -> server.api().getQueueContract(queue));
    int previous = current.map(QueueContract::getRevision).orElse(0);
    Optional<ObjectNode> stored = current.map(contract -> (ObjectNode) Json.tree(contract.getDocument()));
    if (stored.filter(document -> JsonValues.areEqual(document, file.document())).isPresent()) {
      return new SetReport(queue, Outcome.UNCHANGED, previous, previous, List.of(), Backlog.NOT_NEEDED, approvals());
    }
    List<ContractChange> changes = stored.map(document -> ContractComparison.between(document, file)).orElse(List.of());
    Backlog withoutReadScope = Backlog.notChecked("the token lacks the read scope");
    if (!dryRun && !force && SetReport.missing(changes, Backlog.NOT_NEEDED, approvals()).isEmpty()) {
      // The server checks the jobs and schedules itself, so they are usually scanned only once.
      SetReport report = store(server, file, previous, changes, Backlog.FITS, false);
      if (report.outcome() != Outcome.REFUSED) {
        return report;
      }
      withoutReadScope = report.backlog();
    }
    boolean acceptsOldPayloads = stored.isPresent() && changes.stream().noneMatch(ContractChange::mayRejectPayloads);
    Optional<ContractCheck> check = check(server, file);
    Backlog backlog = check.map(counts -> Backlog.of(counts, acceptsOldPayloads)).orElse(withoutReadScope);
    boolean isRefused = !SetReport.missing(changes, backlog, approvals()).isEmpty();
    if (isRefused || dryRun) {
      return new SetReport(queue, isRefused ? Outcome.REFUSED : Outcome.WOULD_STORE, previous, previous, changes, backlog, approvals());
    }
    return store(server, file, previous, changes, backlog, force || acceptsOldPayloads);
  }

  /** @param skipsCheck whether the server stores the document without checking the jobs and schedules */
  private SetReport store(Server server, ContractFile file, int previous, List<ContractChange> changes, Backlog backlog, boolean skipsCheck) {
    try {
      SetQueueContractRequest request = new SetQueueContractRequest().document(file.fields()).expectedRevision(previous).force(skipsCheck);
      return new SetReport(queue, Outcome.STORED, previous, server.api().setQueueContract(queue, request).getRevision(), changes, backlog,
          approvals());
    } catch (AgwpException failure) {
      if ("stale_revision".equals(failure.reason())) {
        return new SetReport(queue, Outcome.CONFLICT, previous, previous, List.of(), Backlog.NOT_NEEDED, approvals());
      }
      if (failure.code().equals("failed_precondition") && "contract_violation".equals(failure.reason())) {
        return new SetReport(queue, Outcome.REFUSED, previous, previous, changes, Backlog.ofRejection(String.valueOf(failure.getMessage())),
            approvals());
      }
      throw failure;
    }
  }

  /** Returns nothing if the token lacks the read scope, which only a dry run requires. */
  private Optional<ContractCheck> check(Server server, ContractFile file) {
    try {
      return Optional.of(server.api().checkQueueContract(queue, new CheckQueueContractRequest().document(file.fields())));
    } catch (AgwpException failure) {
      if (!dryRun && failure.code().equals("permission_denied")) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private Set<Approval> approvals() {
    return Stream.of(Approval.values()).filter(approval -> switch (approval) {
      case WORKERS_DEPLOYED -> workersDeployed;
      case ACCEPT_BREAKS -> acceptBreaks;
      case FORCE -> force;
    }).collect(Collectors.toSet());
  }

  /** Status 1 would look like a refused change. */
  private int explain(Server server, ContractFile file, AgwpException failure) {
    if (failure.fieldErrors().stream().anyMatch(ContractFile::isInDocument)) {
      failure.fieldErrors().forEach(error -> err().println(DisplayText.printable(file.describe(error))));
      return NO_VERDICT;
    }
    CallFailed failed = dryRun ? server.explainReadOnly(failure) : server.explain(failure);
    err().println(failed.getMessage());
    return failed.isWithoutAnswer() ? NO_ANSWER : NO_VERDICT;
  }
}
