package dev.agwp.spec.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.Reader;
import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Jackson's YAML parser, with what it hides: the tag and style of each token, and the scalars that aliases refer to. */
final class YamlEventParser extends YAMLParser {
  private final Map<String, ScalarEvent> anchoredScalars = new HashMap<>();
  private final boolean typesScalars;

  private YamlEventParser(IOContext context, LoaderOptions options, Reader text, boolean typesScalars) {
    // No YAML feature is enabled, so an empty scalar is a string.
    super(context, JsonParser.Feature.collectDefaults(), 0, options, null, text);
    this.typesScalars = typesScalars;
  }

  /** Opens a text. Scalars get the types of YAML 1.1 if {@code typesScalars} is set, and otherwise they are strings. */
  static JsonParser open(String text, int maxCharacters, boolean typesScalars) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(maxCharacters);
    return new YAMLFactory() {
      private static final long serialVersionUID = 1;

      @Override
      protected YAMLParser _createParser(Reader reader, IOContext context) {
        return new YamlEventParser(context, options, reader, typesScalars);
      }
    }.createParser(text);
  }

  Event event() {
    return _lastEvent;
  }

  /** If the current token is an alias of a scalar, replaces the token with that scalar. */
  void resolveScalarAlias() throws IOException {
    ScalarEvent scalar = _lastEvent instanceof AliasEvent alias ? anchoredScalars.get(alias.getAnchor()) : null;
    if (scalar != null) {
      _lastEvent = scalar;
      _updateToken(_decodeScalar(scalar));
    }
  }

  @Override
  protected Event getEvent() throws IOException {
    Event event = super.getEvent();
    if (event instanceof ScalarEvent scalar && scalar.getAnchor() != null) {
      anchoredScalars.put(scalar.getAnchor(), scalar);
    } else if (event instanceof CollectionStartEvent collection) {
      anchoredScalars.remove(collection.getAnchor());
    }
    boolean isKey = _parsingContext.inObject() && _currToken != JsonToken.FIELD_NAME;
    Event key = isKey && event instanceof AliasEvent alias ? anchoredScalars.get(alias.getAnchor()) : null;
    return key == null ? event : key;
  }

  @Override
  protected JsonToken _decodeScalar(ScalarEvent scalar) throws IOException {
    _textValue = scalar.getValue();
    return typesScalars ? super._decodeScalar(scalar) : JsonToken.VALUE_STRING;
  }
}
