package dev.agwp.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.agwp.compat.Between;
import dev.agwp.compat.Driver;
import dev.agwp.compat.Plain;
import dev.agwp.compat.Releases;
import dev.agwp.compat.WireFolder;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a cell of the matrix must see: servers that do one thing otherwise, each of which is named by the operations it spoils. */
@Thorough
final class MatrixSabotageTest {
  private static final String PROTOBUF = "application/x-protobuf";
  private static final Contract CONTRACT = Releases.contract(Releases.CURRENT);
  private static final int MOVED_BY = 500;

  @TempDir
  private static Path folder;
  private static HostedServer server;
  private static Driver sdk;
  private static Driver wire;

  /** What a server does otherwise, in which format it shows, and where. */
  enum Sabotage {
    NOTHING("json"),
    NOTHING_IN_PROTOBUF("protobuf"),
    A_NUMBER_OF_AN_ANSWER_IS_MOVED("protobuf", "completeJob", "getJob"),
    A_NUMBER_OF_A_REQUEST_IS_MOVED("protobuf", "completeJob"),
    THE_SUMMARY_IS_DROPPED("json", "completeJob", "completeJobs"),
    AN_OUTCOME_IS_INVENTED("json", "completeJob", "completeJobs");

    private final String format;
    private final List<String> spoiled;

    Sabotage(String format, String... spoiled) {
      this.format = format;
      this.spoiled = List.of(spoiled);
    }

    byte[] of(Between.Said said, byte[] body) throws IOException {
      boolean isProtobuf = PROTOBUF.equals(said.type());
      boolean isOfOneJob = said.path().matches("/v1/jobs/[0-9a-f-]{36}(/complete)?");
      return switch (this) {
        case A_NUMBER_OF_AN_ANSWER_IS_MOVED -> isProtobuf && isOfOneJob && !said.isRequest() ? moved(body, 15) : body;
        case A_NUMBER_OF_A_REQUEST_IS_MOVED -> isProtobuf && isOfOneJob && said.isRequest() ? moved(body, 3) : body;
        case THE_SUMMARY_IS_DROPPED -> said.isRequest() && !isProtobuf ? Between.withoutField("summary", body) : body;
        case AN_OUTCOME_IS_INVENTED -> !said.isRequest() && !isProtobuf ? replaced(body, "\"outcome\":\"failed\"", "\"outcome\":\"passed\"") : body;
        default -> body;
      };
    }

    private static byte[] replaced(byte[] body, String text, String by) {
      return new String(body, StandardCharsets.UTF_8).replace(text, by).getBytes(StandardCharsets.UTF_8);
    }
  }

  @BeforeAll
  static void serve() {
    server = HostedServer.start(folder);
    new Plain(server.uri()).post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", "0"));
    sdk = Driver.of("java");
    wire = WireFolder.built().stream().filter(folder -> folder.language().equals("java"))
        .map(folder -> Driver.ofWire(folder, Releases.CURRENT)).findFirst().orElseThrow();
  }

  @AfterAll
  static void stop() {
    sdk.close();
    wire.close();
    server.close();
  }

  /** One in each format, where not all are asked for. */
  static List<Sabotage> sabotages() {
    return Thorough.ASKED ? List.of(Sabotage.values()) : List.of(Sabotage.A_NUMBER_OF_A_REQUEST_IS_MOVED, Sabotage.THE_SUMMARY_IS_DROPPED);
  }

  @ParameterizedTest
  @MethodSource("sabotages")
  void a_cell_turns_red_when_a_server_does_otherwise(Sabotage sabotage) {
    try (Between between = new Between(server.uri(), sabotage::of)) {
      Driver driver = sabotage.format.equals("json") ? sdk : wire;
      Scenario scenario = new Scenario(new Plain(between.uri()), CONTRACT, CONTRACT);

      List<String> wrong = scenario.run(new MatrixClient.OfDriver(driver, sabotage.format, CONTRACT)).wrong();

      assertThat(wrong).allSatisfy(line -> assertThat(sabotage.spoiled).contains(line.replaceFirst(":.*", "")));
      sabotage.spoiled.forEach(operation -> assertThat(wrong).anyMatch(line -> line.startsWith(operation + ":")));
    }
  }

  /** The field of the number is written under another one. */
  private static byte[] moved(byte[] message, int field) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(written);
    CodedInputStream in = CodedInputStream.newInstance(message);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      int under = number == field ? number + MOVED_BY : number;
      if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
        out.writeUInt64(under, in.readRawVarint64());
      } else {
        out.writeByteArray(under, in.readByteArray());
      }
    }
    out.flush();
    return written.toByteArray();
  }
}
