package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * Refuses, while a message is read, what neither its types nor the constraints of the generated messages see. Text that cannot be stored as
 * it is: PostgreSQL has no U+0000, and half a surrogate pair becomes a question mark on its way there, so that two different names would
 * meet. Null as an item of a list. And a list that is too long, before its items are looked at one by one.
 */
final class CheckedParser extends JsonParserDelegate {
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_-]{1,100}");

  private final ValueRules ofMessage;
  private final UnknownInput.Listener unknownFields;
  /** Of the objects and lists that the parser is in, the innermost first. */
  private final Deque<ValueRules> within = new ArrayDeque<>();

  CheckedParser(JsonParser parser, ValueRules ofMessage, UnknownInput.Listener unknownFields) {
    super(parser);
    this.ofMessage = ofMessage;
    this.unknownFields = unknownFields;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = delegate.nextToken();
    if (token != null) {
      check(token);
    }
    return token;
  }

  /** Checked where it is taken: what nobody takes is nobody's to refuse. */
  @Override
  public String getText() throws IOException {
    String text = delegate.getText();
    if (delegate.hasToken(JsonToken.VALUE_STRING) && !isSafe(text)) {
      throw unsafe(path(delegate.getParsingContext()));
    }
    return text;
  }

  private void check(JsonToken token) throws IOException {
    JsonStreamContext place = delegate.getParsingContext();
    if (token.isStructEnd()) {
      within.pop();
      return;
    }
    boolean begins = token.isStructStart();
    JsonStreamContext around = begins ? place.getParent() : place;
    if (around.inArray()) {
      checkItem(token, around);
    }
    if (begins) {
      within.push(within.isEmpty() ? ofMessage : within.peek().of(around));
    } else if (token == JsonToken.FIELD_NAME && !isSafe(delegate.currentName())) {
      throw unsafe(path(place.getParent()));
    }
  }

  private void checkItem(JsonToken token, JsonStreamContext list) {
    ValueRules rules = within.peek();
    if (rules.items() == null) {
      return;
    }
    if (list.getCurrentIndex() >= rules.most()) {
      throw FieldRules.refusal(path(list.getParent()), FieldRules.rule(rules.schema()));
    }
    if (token == JsonToken.VALUE_NULL) {
      throw FieldRules.refusal(path(list), "must not be null");
    }
  }

  /** Jackson calls this only for the value of an unknown field, so requests without unknown fields pay nothing for the report. */
  @Override
  public JsonParser skipChildren() throws IOException {
    boolean begins = delegate.currentToken().isStructStart();
    JsonStreamContext message = begins ? delegate.getParsingContext().getParent() : delegate.getParsingContext();
    if (begins) {
      within.pop();
    }
    unknownFields.unknownJsonField(path(message.getParent()), message.getCurrentName(), delegate.hasToken(JsonToken.VALUE_NULL),
        within.peek().fields().keySet());
    delegate.skipChildren();
    return this;
  }

  private static ApiException unsafe(String path) {
    String place = path.isEmpty() ? "a key" : path;
    return new ApiException(INVALID_ARGUMENT, place + " must not contain U+0000 or an unpaired surrogate").at(place);
  }

  /** As the contract names a field. */
  static String path(JsonStreamContext place) {
    if (place.inRoot()) {
      return "";
    }
    String before = path(place.getParent());
    if (place.inArray()) {
      return before + "[" + place.getCurrentIndex() + "]";
    }
    return path(before, place.getCurrentName());
  }

  /** The path of a field of the message at {@code parent}. */
  static String path(String parent, String key) {
    // An unknown name, or a key within a payload or result, may be any string of any length.
    String name = PLAIN_NAME.matcher(key).matches() ? key : Quoted.text(key);
    return parent.isEmpty() ? name : parent + "." + name;
  }

  private static boolean isSafe(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean pair = Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1));
      if (pair) {
        i++;
      } else if (c == 0 || Character.isSurrogate(c)) {
        return false;
      }
    }
    return true;
  }
}
