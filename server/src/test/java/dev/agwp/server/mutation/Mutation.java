package dev.agwp.server.mutation;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What {@code compat-tests/mutation/run} does. Results add up: a class is mutated again only when it has changed, or has a fault. */
public final class Mutation {
  private static final Path RESULTS = Path.of("target/mutation");
  private static final ObjectMapper JSON = new ObjectMapper();

  private Mutation() {}

  /** Ends with 1 for a survivor that is not said to be equivalent, and with 2 for a slice that there is not. */
  public static void main(String[] names) throws IOException {
    Map<String, Slice> slices = Slice.all();
    List<String> asked = names.length == 0 ? List.copyOf(slices.keySet()) : List.of(names);
    if (!slices.keySet().containsAll(asked)) {
      System.err.println("a slice is one of " + slices.keySet() + ", got " + asked);
      System.exit(2);
    }
    for (String name : asked) {
      mutate(name, slices.get(name));
    }
    List<String> faults = new ArrayList<>();
    for (Slice slice : slices.values()) {
      for (String name : slice.classes()) {
        faults.addAll(judge(slice, name));
      }
    }
    faults.forEach(System.out::println);
    System.exit(faults.isEmpty() ? 0 : 1);
  }

  private static void mutate(String sliceName, Slice slice) throws IOException {
    List<String> open = new ArrayList<>();
    for (String name : slice.classes()) {
      if (!Files.exists(result(name)) || !slice.faults(name, mutants(name)).isEmpty()) {
        open.add(name);
      }
    }
    if (open.isEmpty()) {
      return;
    }
    Map<String, List<Mutant>> mutants = Pit.run(open, slice, RESULTS.resolve(sliceName));
    for (String name : open) {
      JSON.writeValue(result(name).toFile(), mutants.getOrDefault(name, List.of()));
    }
  }

  /** Prints the line of the class. */
  private static List<String> judge(Slice slice, String name) throws IOException {
    if (!Files.exists(result(name))) {
      System.out.printf("%-36s NOT RUN%n", name);
      return List.of();
    }
    List<Mutant> mutants = mutants(name);
    long noticed = mutants.stream().filter(Mutant::isNoticed).count();
    System.out.printf("%-36s %3d changes, %3d noticed (%d by a time-out), %d survive%n", name, mutants.size(), noticed,
        mutants.stream().filter(Mutant::isTimedOut).count(), mutants.size() - noticed);
    return slice.faults(name, mutants);
  }

  private static List<Mutant> mutants(String name) throws IOException {
    return List.of(JSON.readValue(result(name).toFile(), Mutant[].class));
  }

  private static Path result(String name) throws IOException {
    return RESULTS.resolve(name + "-" + Sha256.hex(Files.readAllBytes(Slice.source("main", name))) + ".json");
  }
}
