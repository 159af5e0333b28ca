package dev.agwp.compat.model;

import dev.agwp.app.Main;
import dev.agwp.compat.model.archive.HeldReplica;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Does with the classes of the server what no caller can ask of it: a line is an order, and is answered with one. */
final class BackstageHost {
  private final Map<String, HeldReplica> replicas = new HashMap<>();

  private BackstageHost() {}

  /** Ends when nobody can ask any more. */
  public static void main(String[] args) throws IOException {
    PrintStream answers = System.out;
    // What the server logs is no answer.
    System.setOut(System.err);
    BackstageHost host = new BackstageHost();
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String order = orders.readLine(); order != null; order = orders.readLine()) {
      try {
        answers.println(host.obey(order.split("\t")));
      } catch (ReflectiveOperationException | IOException | RuntimeException failed) {
        failed.printStackTrace();
        answers.println(failed.toString().lines().findFirst().orElseThrow());
      }
    }
    System.exit(0);
  }

  /** A command line of the server, or an order for the replica of a name on the database at a URL. */
  private String obey(String[] words) throws ReflectiveOperationException, IOException {
    if (words[0].equals("agwp-server")) {
      return run(Arrays.copyOfRange(words, 1, words.length));
    }
    String replica = words[1] + " " + words[2];
    if (!replicas.containsKey(replica)) {
      replicas.put(replica, new HeldReplica(words[2]));
    }
    return switch (words[0]) {
      case "begin" -> replicas.get(replica).begin(words[3], Path.of(words[4]));
      case "go on" -> replicas.get(replica).goOn();
      case "give up" -> replicas.get(replica).giveUp();
      case "close" -> replicas.remove(replica).close();
      default -> throw new IllegalArgumentException("nobody knows how to " + words[0]);
    };
  }

  private static String run(String[] args) throws ReflectiveOperationException {
    Object commandLine = Main.class.getMethod("commandLine", String[].class).invoke(null, (Object) args);
    return "exit " + commandLine.getClass().getMethod("execute", String[].class).invoke(commandLine, (Object) args);
  }
}
