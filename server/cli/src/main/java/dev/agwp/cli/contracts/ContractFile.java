package dev.agwp.cli.contracts;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpException.FieldError;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.source.ChangeLines;
import dev.agwp.spec.diff.source.SourceFiles;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.TextFiles;
import dev.agwp.spec.text.YamlDocument;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** The contract in a user's YAML or JSON file, with the lines of its errors and changes. */
record ContractFile(String name, YamlDocument yaml) {
  private static final String FIELD = "document";

  /**
   * Reads a file, or standard input if the file is {@code -}.
   *
   * @throws InvalidInputException if the file is unreadable or does not contain one object
   */
  static ContractFile read(Path file) {
    String name = file.toString().equals("-") ? "<stdin>" : file.toString();
    try {
      YamlDocument yaml = YamlDocument.read(TextFiles.bytesOrStandardInput(file), name);
      if (!yaml.root().isObject()) {
        throw yaml.error(JsonPointer.empty(), "expected an OpenAPI document, which starts with openapi: 3.1.0");
      }
      return new ContractFile(name, yaml);
    } catch (FileSystemException unreadable) {
      throw new InvalidInputException("Cannot read the contract: " + unreadable.getMessage());
    }
  }

  ObjectNode document() {
    return (ObjectNode) yaml.root();
  }

  /** Returns the document in the form that the SDK's requests have. */
  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    document().forEachEntry(fields::put);
    return fields;
  }

  static boolean isInDocument(FieldError error) {
    return error.field().equals(FIELD) || error.field().startsWith(FIELD + "/");
  }

  /** Returns an error of the server as one line, which starts with {@code FILE:LINE} if the error is in the document. */
  String describe(FieldError error) {
    if (!isInDocument(error)) {
      return error.field() + " " + error.message();
    }
    String pointer = error.field().substring(FIELD.length());
    return yaml.location(JsonPointer.compile(pointer)) + ": " + (pointer.isEmpty() ? "the document" : pointer) + " " + error.message();
  }

  /** Returns a function that finds {@code FILE:LINE} of a change from an earlier document. */
  Function<Change, String> locationsSince(ObjectNode earlier) {
    try {
      ChangeLines lines = new ChangeLines(new SourceFiles(path -> earlier.toString()), new SourceFiles(path -> yaml.text()));
      return change -> name + ":" + lines.of(change).after().line();
    } catch (IllegalArgumentException notYaml11) {
      // contract-diff's reader rejects a few files that are valid in YAML 1.2.
      return change -> name;
    }
  }
}
