package dev.agwp.app.configuration;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.Suggestions;
import dev.agwp.spec.text.YamlDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** The YAML file of {@code --config}. This class checks keys and shapes, and leaves the values to picocli. */
final class ConfigurationFile {
  /** A list of mappings, each with the options of one issuer. */
  static final String ISSUERS = "jwt-issuers";
  private static final String FILE_SUFFIX = "-file";

  private final YamlDocument document;
  private final List<OptionSpec> options;

  /** @throws InvalidInputException with the file and line of the first syntax error or unknown key */
  ConfigurationFile(Path file, List<OptionSpec> options) {
    this.document = YamlDocument.read(file, "configuration file");
    this.options = options;
    if (!document.root().isNull()) {
      checkKeys(JsonPointer.empty(), Stream.concat(options.stream().flatMap(ConfigurationFile::keys), Stream.of(ISSUERS)).toList());
    }
  }

  /**
   * Returns the setting of an option that does not belong to an issuer.
   *
   * @throws InvalidInputException if the value has the wrong shape, or names a secret file that cannot be used
   */
  Optional<Setting> find(OptionSpec option) {
    Optional<Setting> direct = setting(JsonPointer.empty(), option);
    JsonPointer ofFile = JsonPointer.empty().appendProperty(Setting.key(option) + FILE_SUFFIX);
    if (!Setting.isSecret(option) || document.root().at(ofFile).isMissingNode()) {
      return direct;
    }
    if (document.root().at(ofFile).isNull()) {
      throw emptyValue(ofFile);
    }
    if (direct.isPresent()) {
      throw error(ofFile, "specify either " + Setting.key(option) + " or " + Setting.key(option) + FILE_SUFFIX);
    }
    return Optional.of(SecretFile.read(option, document.root().at(ofFile).asText(), document.location(ofFile)));
  }

  /**
   * Returns the settings of all issuers, one issuer after the other.
   *
   * @throws InvalidInputException if an issuer has an unknown key or lacks a required one
   */
  List<Setting> issuers() {
    List<OptionSpec> ofIssuer = options.stream().filter(Setting::isOfIssuer).toList();
    List<Setting> settings = new ArrayList<>(issuer(JsonPointer.empty(), ofIssuer));
    JsonPointer list = JsonPointer.empty().appendProperty(ISSUERS);
    if (!document.root().at(list).isMissingNode() && !document.root().at(list).isArray()) {
      throw error(list, ISSUERS + " must be a list of mappings, one for each issuer");
    }
    for (int i = 0; i < document.root().at(list).size(); i++) {
      checkKeys(list.appendIndex(i), ofIssuer.stream().map(Setting::key).toList());
      settings.addAll(issuer(list.appendIndex(i), ofIssuer));
    }
    return settings;
  }

  /** The required options come first, because picocli starts a new issuer at a repeated required option. */
  private List<Setting> issuer(JsonPointer mapping, List<OptionSpec> ofIssuer) {
    List<Setting> settings = ofIssuer.stream().sorted(Comparator.comparing(option -> !option.required()))
        .flatMap(option -> setting(mapping, option).stream()).toList();
    for (OptionSpec option : ofIssuer) {
      if (!settings.isEmpty() && option.required() && setting(mapping, option).isEmpty()) {
        throw new InvalidInputException(settings.get(0).source() + ": the issuer has no " + Setting.key(option));
      }
    }
    return settings;
  }

  private Optional<Setting> setting(JsonPointer mapping, OptionSpec option) {
    JsonPointer pointer = mapping.appendProperty(Setting.key(option));
    JsonNode value = document.root().at(pointer);
    if (value.isMissingNode()) {
      return Optional.empty();
    }
    List<JsonNode> items = value.isNull() || (value.isArray() && option.isMultiValue()) ? value.valueStream().toList() : List.of(value);
    if (items.stream().anyMatch(item -> item.isContainerNode() || item.isNull())) {
      throw error(pointer, Setting.key(option) + " must be " + (option.isMultiValue() ? "a list of values, such as [a, b]" : "a single value"));
    }
    // YAML would turn 007 into 7.
    if (option.auxiliaryTypes()[0] == String.class && items.stream().anyMatch(JsonNode::isNumber)) {
      throw error(pointer, Setting.key(option) + " must be a string; put the number in quotes");
    }
    // A template with an unset value leaves an empty key, and the default may be an open server or no archive.
    if (items.stream().map(JsonNode::asText).allMatch(Setting::isEmpty)) {
      throw emptyValue(pointer);
    }
    return Optional.of(new Setting(option, items.stream().map(JsonNode::asText).toList(), document.location(pointer)));
  }

  private void checkKeys(JsonPointer mapping, List<String> valid) {
    JsonNode node = document.root().at(mapping);
    if (!node.isObject()) {
      throw error(mapping, "expected a mapping of option names to values, such as " + valid.get(0) + ": VALUE");
    }
    node.properties().stream().map(entry -> entry.getKey()).filter(key -> !valid.contains(key)).findFirst().ifPresent(key -> {
      throw error(mapping.appendProperty(key), "unknown key " + key + "; did you mean " + Suggestions.nearest(key, valid) + "?");
    });
  }

  private static Stream<String> keys(OptionSpec option) {
    String key = Setting.key(option);
    return Setting.isSecret(option) ? Stream.of(key, key + FILE_SUFFIX) : Stream.of(key);
  }

  private InvalidInputException emptyValue(JsonPointer pointer) {
    return error(pointer, pointer.last().getMatchingProperty() + " must have a value; remove the key to use the default");
  }

  private InvalidInputException error(JsonPointer pointer, String message) {
    return new InvalidInputException(document.location(pointer) + ": " + message);
  }
}
