package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.CompatibleMutations;
import dev.agwp.spec.diff.ContractDiff;
import dev.agwp.spec.diff.Mutation;
import dev.agwp.spec.diff.Rule;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.IntendedBreaks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The gate: a breaking change against any released contract does not land, unless it is an intended break. */
final class ReleaseGateTest {
  private static final Change A_BREAK = new Change(Rule.REQUEST_PROPERTY_REMOVED, "FailJobRequest.reason", "string", "");
  private static final String ACCEPTED = """
      - rule: request-property-removed
        place: FailJobRequest.reason
        before: string
        after: ""
        version: 2.0.0
        justification: Nobody ever sent it, as two years of request logs show.
      """;

  /** An accepted file, applied to the changes of one document. */
  private record Entries(String yaml) {
    private static final Origin DOCUMENT = new Origin(Path.of(""), "-");

    List<Change> notAccepted(List<Change> changes, String version) {
      return notAccepted(changes, version, LocalDate.EPOCH);
    }

    List<Change> notAccepted(List<Change> changes, String version, LocalDate today) {
      Approvals.Accepted accepted = on(today).apply(DOCUMENT, "", changes, "1.0.0", version);
      return changes.stream().filter(change -> accepted.reason(change, true).isEmpty()).toList();
    }

    List<String> warnings(List<Change> changes, String version, LocalDate today) {
      Approvals approvals = on(today);
      approvals.apply(DOCUMENT, "", changes, "1.0.0", version);
      return approvals.warnings();
    }

    private Approvals on(LocalDate today) {
      return new Approvals(new Origin(Path.of(""), "accepted.yaml"), AcceptedBreaks.parse(yaml), false, Optional.empty(), today);
    }
  }

  @Test
  void the_working_contract_breaks_no_released_one() throws IOException {
    Contract now = Contract.load();
    List<Path> releases = WorkingContractDiff.releases(Checkout.path("spec/released"));
    assertThat(releases).isNotEmpty();
    for (Path release : releases) {
      List<Change> changes = ContractDiff.between(Contract.parse(Files.readString(release.resolve("openapi.yaml"))), now);
      List<String> breaks = changes.stream().filter(change -> change.rule().isBreaking())
          // AGWP's SDKs take request objects, so a new optional parameter keeps their signatures. Their own API gates check that.
          .filter(change -> change.rule() != Rule.GENERATED_SIGNATURE_CHANGED)
          .map(change -> "%s %s: %s -> %s".formatted(change.rule().id(), change.place(), change.before(), change.after()).strip()).toList();
      assertThat(IntendedBreaks.read().failures("contract", release.getFileName().toString(), breaks)).as("against " + release).isEmpty();
    }
  }

  /** A version is above the newest release, once it is raised. */
  @Test
  void a_patch_release_changes_words_alone() throws IOException {
    List<Contract> versions = new ArrayList<>();
    for (Path release : WorkingContractDiff.releases(Checkout.path("spec/released"))) {
      versions.add(Contract.parse(Files.readString(release.resolve("openapi.yaml"))));
    }
    Contract now = Contract.load();
    if (versions.stream().noneMatch(released -> released.version().equals(now.version()))) {
      versions.add(now);
    }
    for (Contract after : versions) {
      for (Contract before : versions) {
        assertThat(moreThanWords(before, after)).as(before.version() + " to " + after.version()).isEmpty();
      }
    }

    Mutation added = CompatibleMutations.all().stream().filter(each -> each.rule() == Rule.REQUEST_PROPERTY_ADDED).findFirst().orElseThrow();
    Contract patched = Contract.parse(added.after().yaml().replace("\"version\":\"1.0.0\"", "\"version\":\"1.0.1\""));
    assertThat(moreThanWords(added.before(), patched)).extracting(Change::rule).containsExactly(Rule.REQUEST_PROPERTY_ADDED);
  }

  /** What a patch of {@code before} must not have changed; nothing where {@code after} is no patch of it. */
  private static List<Change> moreThanWords(Contract before, Contract after) {
    String minor = before.version().replaceFirst("\\.\\d+$", ".");
    boolean patch = after.version().startsWith(minor) && !after.version().equals(before.version());
    return !patch ? List.of()
        : ContractDiff.between(before, after).stream().filter(change -> change.rule() != Rule.DESCRIPTION_CHANGED).toList();
  }

  @Test
  void a_break_passes_only_by_its_rule_its_place_and_its_version() {
    Entries accepted = new Entries(ACCEPTED);

    assertThat(accepted.notAccepted(List.of(A_BREAK), "2.0.0")).isEmpty();
    assertThat(accepted.notAccepted(List.of(A_BREAK), "2.0.1")).containsExactly(A_BREAK);
    Change elsewhere = new Change(Rule.REQUEST_PROPERTY_REMOVED, "FailJobRequest.message", "string", "");
    assertThat(accepted.notAccepted(List.of(elsewhere), "2.0.0")).containsExactly(elsewhere);
    Change other = new Change(Rule.FIELD_NUMBER_REUSED, "FailJobRequest.reason", "", "2");
    assertThat(accepted.notAccepted(List.of(other), "2.0.0")).containsExactly(other);
    assertThat(new Entries("").notAccepted(List.of(A_BREAK), "2.0.0")).containsExactly(A_BREAK);
  }

  @Test
  void an_accepted_break_lets_no_other_of_its_place_pass() {
    Change accepted = new Change(Rule.REQUEST_LIMIT_TIGHTENED, "FailJobRequest.message", "maxLength 4096", "maxLength 100");
    Change worse = new Change(Rule.REQUEST_LIMIT_TIGHTENED, "FailJobRequest.message", "maxLength 4096", "maxLength 3");
    String entry = ACCEPTED.replace("request-property-removed", "request-limit-tightened").replace(".reason", ".message");
    Entries one =
        new Entries(entry.replace("before: string", "before: maxLength 4096").replace("after: \"\"", "after: maxLength 100"));

    assertThat(one.notAccepted(List.of(accepted, worse), "2.0.0")).containsExactly(worse);

    Entries asInOldFiles = new Entries(entry.replaceAll("(?m)^ +(before|after):.*\n", ""));
    assertThat(asInOldFiles.notAccepted(List.of(accepted, worse), "2.0.0")).isEmpty();
    assertThat(asInOldFiles.warnings(List.of(accepted), "2.0.0", LocalDate.EPOCH)).singleElement().asString().contains("add before and after");
  }

  @Test
  void an_accepted_break_holds_for_its_range_of_versions_until_it_expires() {
    Entries accepted = new Entries(ACCEPTED.replace("version: 2.0.0", "version: \">=2.0.0 <3.0.0\"") + "  expires: 2027-12-31\n");
    LocalDate lastDay = LocalDate.of(2027, 12, 31);
    List<Change> changes = List.of(A_BREAK);

    for (String version : List.of("2.0.0", "2.10.1")) {
      assertThat(accepted.notAccepted(changes, version, lastDay)).as(version).isEmpty();
      assertThat(accepted.warnings(changes, version, lastDay)).isEmpty();
    }
    for (String version : List.of("1.9.9", "2.0.0-rc1", "3.0.0")) {
      assertThat(accepted.notAccepted(changes, version, lastDay)).as(version).containsExactly(A_BREAK);
      assertThat(accepted.warnings(changes, version, lastDay)).singleElement().asString().endsWith("but the document has version " + version);
    }
    assertThat(accepted.notAccepted(changes, "2.0.0", lastDay.plusDays(1))).containsExactly(A_BREAK);
    assertThat(accepted.warnings(changes, "2.0.0", lastDay.plusDays(1))).containsExactly(
        "accepted.yaml: entry 1 (request-property-removed FailJobRequest.reason) expired on 2027-12-31");
    assertThat(accepted.warnings(List.of(), "2.0.0", lastDay)).singleElement().asString().contains("matches no change: remove it");
  }

  @Test
  void an_entry_that_is_not_whole_is_refused_with_what_to_write() {
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replace("version: 2.0.0", "version: ''"))).hasMessageContaining("entry 1 has no version");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replace("place:", "where:"))).hasMessageContaining("entry 1 has no place");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED + "  until: 3.0.0\n")).hasMessageContaining("unknown field until");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replace("request-property-removed", "version-too-low")))
        .hasMessageContaining("not the id of a rule that can be accepted");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replaceAll("justification: .*", "justification: because")))
        .hasMessageContaining("who is affected");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replace("  before: string\n", "")))
        .hasMessageContaining("needs both before and after");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED + "  expires: soon\n")).hasMessageContaining("expires must be a date");
    assertThatThrownBy(() -> AcceptedBreaks.parse(ACCEPTED.replace("version: 2.0.0", "version: \">= next\"")))
        .hasMessageContaining("version must be a version");
    assertThatThrownBy(() -> AcceptedBreaks.parse("rule: x")).hasMessageContaining("expected a list");
    assertThatThrownBy(() -> AcceptedBreaks.parse("a: [")).hasMessageContaining("not YAML");
  }
}
