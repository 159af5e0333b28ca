package dev.agwp.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program that works off a queue, some jobs to get warm and then those that count, and says how long these took. */
public final class QueueProgram {
  private static final int RUN_SECONDS_MAX = 300;
  private static final int WARM_UP_JOBS_MIN = 500;
  private static final int JOBS_PER_WARM_UP_JOB = 4;
  private static final String RESULT = "RESULT ";

  private final String name;
  private final Path built;
  private final String toolchain;
  private final List<String> command;
  private String version = "";

  /**
   * @param built what the run script made with this toolchain, where that is there
   * @param command what comes before the arguments of a run
   */
  public QueueProgram(String name, Path built, String toolchain, List<String> command) {
    this.name = name;
    this.built = built;
    this.toolchain = toolchain;
    this.command = command;
  }

  public String name() {
    return name;
  }

  public String version() {
    return version;
  }

  public void checkBuilt() throws Contender.NotOffered {
    if (!Files.exists(built)) {
      throw new Contender.NotOffered("it was not built: there is no " + toolchain + " on this machine, or no way to its packages");
    }
  }

  public static int warmUpJobs(int jobs) {
    return Math.max(WARM_UP_JOBS_MIN, jobs / JOBS_PER_WARM_UP_JOB);
  }

  /**
   * @param where the queue is
   * @param last what the program needs to know beside that and the numbers
   */
  public Contender.Result run(List<String> where, int callers, int jobs, String... last) throws IOException {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(where);
    whole.addAll(List.of(Integer.toString(callers), Integer.toString(warmUpJobs(jobs)), Integer.toString(jobs)));
    whole.addAll(List.of(last));
    try (ChildProcess program = ChildProcess.start(name.replaceAll("\\W+", "-"), whole).endAfter(RUN_SECONDS_MAX)) {
      // RESULT <name and version>: <jobs> <seconds>
      String[] said = program.lineWith(RESULT).substring(RESULT.length()).split(": ");
      version = said[0];
      String[] measured = said[1].split(" ");
      return new Contender.Result(Integer.parseInt(measured[0]), Double.parseDouble(measured[1]));
    }
  }
}
