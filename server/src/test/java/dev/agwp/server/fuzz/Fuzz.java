package dev.agwp.server.fuzz;

import dev.agwp.attestation.Sha256;
import dev.agwp.server.access.FuzzedBearers;
import dev.agwp.server.http.message.Format;
import dev.agwp.server.lease.FuzzedPaths;
import dev.agwp.server.testing.Fuzzed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What is fuzzed, and the two methods by whose names Jazzer finds it. Nothing here needs Jazzer, which would instrument all tests of its JVM. */
public final class Fuzz {
  static final Map<String, Supplier<Fuzzed>> TARGETS = new TreeMap<>(Map.of(
      "json", () -> new FuzzedBodies(Format.JSON),
      "protobuf", () -> new FuzzedBodies(Format.PROTOBUF),
      "bearers", FuzzedBearers::new,
      "paths", FuzzedPaths::new,
      "attestations", FuzzedAttestations::new,
      "page-tokens", FuzzedPageTokens::new,
      "contracts", FuzzedContracts::new));

  private static Fuzzed target;

  private Fuzz() {}

  /** Prints the names of the targets. */
  public static void main(String[] none) {
    TARGETS.keySet().forEach(System.out::println);
  }

  /** @param arguments the name of a target, and the folder of its corpus, to which its seeds are added */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    if (!TARGETS.containsKey(arguments[0])) {
      throw new IllegalArgumentException("a target is one of " + TARGETS.keySet() + ", got " + arguments[0]);
    }
    target = TARGETS.get(arguments[0]).get();
    for (byte[] seed : target.seeds()) {
      Files.write(Path.of(arguments[1], Sha256.hex(seed)), seed);
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    target.takes(input);
  }
}
