package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes two versions of a document, old/api.yaml and new/api.yaml, and compares them. */
record DocumentFiles(Path directory) {
  void write(String file, String text) throws IOException {
    Files.createDirectories(directory.resolve(file).getParent());
    Files.writeString(directory.resolve(file), text);
  }

  /** Writes both versions of a file. {@code <a/b>} stands for a in the old version and b in the new one. */
  void writeBoth(String file, String text) throws IOException {
    write("old/" + file, text.replaceAll("<([^/]*)/([^>]*)>", "$1"));
    write("new/" + file, text.replaceAll("<([^/]*)/([^>]*)>", "$2"));
  }

  Run compare() {
    return Run.in(directory, "old/api.yaml", "new/api.yaml", "--format=json");
  }

  /** The rule id of each change. */
  List<String> rules() throws IOException {
    Run run = compare();
    assertThat(run.errors()).isEmpty();
    return Trees.json(run.output()).get("changes").valueStream().map(change -> change.get("rule")).map(JsonNode::asText).toList();
  }

  /** The file and line of the first change. */
  String location() {
    return Run.in(directory, "old/api.yaml", "new/api.yaml", "--format=oneline").output().split(": ", 2)[0];
  }
}
