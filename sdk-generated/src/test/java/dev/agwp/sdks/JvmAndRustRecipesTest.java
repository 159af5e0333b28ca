package dev.agwp.sdks;

import static dev.agwp.sdks.UserShell.CHECKOUT;
import static dev.agwp.sdks.UserShell.bash;
import static dev.agwp.sdks.UserShell.isolatedMavenOptions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SetQueueContractRequest;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Runs the Java, Kotlin and Rust recipes of contract-types.md outside the checkout, with the packages of this build and a queue with a contract. */
@Thorough
final class JvmAndRustRecipesTest {
  private static final String VERSION = System.getProperty("agwp.version");
  private static final String INSTALL_JARS =
      "for pom in agwp-*.pom; do mvn -q install:install-file -DpomFile=\"$pom\" -Dfile=\"${pom%.pom}.jar\"; done";
  private static final YAMLMapper YAML = new YAMLMapper();
  /** Has forms that these SDKs do not write, and a field that their types lack. */
  private static final String FOREIGN_CHARGE = """
      {order_id: o-1, amount: '-990E-2', currency: usd, placed_at: '2027-03-27T10:00:00+01:00', hold_for: P1DT12H, signature: aGk=, coupon: new}""";
  private static final String FOREIGN_PAYMENT =
      "{amount: '-9.90', currency: usd, expires_at: '2027-03-28T21:00:00Z', held_for: PT36H, receipt: aGk=}";
  private static final String CHARGE =
      "{order_id: o-1042, currency: eur, placed_at: '2027-03-27T09:00:00.123456789Z', hold_for: PT36H0.5S, signature: APv/EA==, %s}";
  private static final String PAYMENT = "{currency: eur, expires_at: '2027-03-28T21:00:00.623456789Z', held_for: PT36H0.5S, receipt: APv/EA==, %s}";
  private static final String WITH_NOTE = "amount: '12345678901234567.890', note: Grüße";
  private static final String WITHOUT_NOTE = "amount: '0.00000001'";

  /** On disk, because the default location may be mounted noexec. */
  @TempDir(factory = TempDirFactory.Standard.class)
  private Path directory;

  @Test
  void java_types_carry_every_value_exactly() throws IOException {
    assertExactValues("java", VERSION, INSTALL_JARS + "; mvn -q compile exec:java -Dexec.mainClass=Orders");
  }

  @Test
  void kotlin_types_carry_every_value_exactly() throws IOException {
    assertExactValues("kotlin", VERSION, INSTALL_JARS + "; mvn -q compile exec:java -Dexec.mainClass=OrdersKt");
  }

  @Test
  void rust_types_carry_every_value_exactly() throws IOException {
    SdkFolder sdk = SdkFolder.all(Path.of("").toAbsolutePath()).stream().filter(each -> each.language().equals("rust")).findFirst().orElseThrow();
    assertExactValues("rust", sdk.version(VERSION), """
        tar -xmf agwp-*.crate
        cargo add --quiet --path agwp-*/
        CARGO_TARGET_DIR="$CHECKOUT/sdk-generated/target/rust/target" cargo run --quiet""");
  }

  private void assertExactValues(String language, String version, String run) throws IOException {
    Toolchain tools = Toolchain.of(Path.of("src/test/resources/install/" + language + ".properties"), directory, List.of("packages"));
    assumeTrue(tools.isThereFor("the " + language + " recipe"));
    String script = """
        git -C "$CHECKOUT/compat-tests/contracts" ls-files -z --cached --others --exclude-standard orders.yaml "$RECIPE" |
          tar -C "$CHECKOUT/compat-tests/contracts" --null -T - -c | tar -xm
        cd "$RECIPE"
        cp "$CHECKOUT"/%s .
        %s""".formatted(tools.properties().getProperty("packages"), run);

    try (HostedServer server = HostedServer.start(directory); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      EnqueueJobRequest foreign = new EnqueueJobRequest().queue("orders").type("charge").payload(parse(FOREIGN_CHARGE));
      String foreignJobId = client.enqueueJob(foreign).getJobId();
      Map<String, Object> contract = parse(Files.readString(CHECKOUT.resolve("compat-tests/contracts/orders.yaml")));
      client.setQueueContract("orders", new SetQueueContractRequest().document(contract).expectedRevision(0).force(true));
      assertThatExceptionOfType(AgwpException.class).as("the contract is enforced").isThrownBy(() -> client.enqueueJob(foreign))
          .extracting(AgwpException::reason).isEqualTo("contract_violation");

      String output = bash(directory, Map.of("RECIPE", language, "VERSION", version, "AGWP_SERVER", server.uri().toString(), "JOB_ID", foreignJobId,
          "MAVEN_OPTS", tools.tool().equals("mvn") ? isolatedMavenOptions(directory) : ""), script);

      assertThat(output).contains("""
          paid -9.90 usd 2027-03-28T21:00:00Z PT36H 6869 -
          paid 12345678901234567.890 eur 2027-03-28T21:00:00.623456789Z PT36H0.5S 00fbff10 noted
          paid 0.00000001 eur 2027-03-28T21:00:00.623456789Z PT36H0.5S 00fbff10 -
          """);
      assertThat(client.listJobs(new ListJobsQuery().queue("orders")).getJobs()).extracting(Job::getPayload, Job::getResult)
          .containsExactlyInAnyOrder(
              tuple(parse(FOREIGN_CHARGE), parse(FOREIGN_PAYMENT)),
              tuple(parse(CHARGE.formatted(WITH_NOTE)), parse(PAYMENT.formatted(WITH_NOTE))),
              tuple(parse(CHARGE.formatted(WITHOUT_NOTE)), parse(PAYMENT.formatted(WITHOUT_NOTE))));
    }
  }

  private static Map<String, Object> parse(String yaml) throws IOException {
    return YAML.readValue(yaml, new TypeReference<>() {});
  }
}
