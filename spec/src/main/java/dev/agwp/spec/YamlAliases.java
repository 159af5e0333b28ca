package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes out what YAML says once and points to elsewhere: the reader of the contract takes a pointer for plain text. */
final class YamlAliases {
  private static final String MERGE = "<<";
  /** A few lines can stand for more than any memory holds. */
  private static final int EVENTS_MAX = 5_000_000;
  private static final int MORE_CHARACTERS_MAX = 32_000_000;

  private final Map<String, List<Event>> named = new HashMap<>();
  private final List<Event> written = new ArrayList<>();
  private long charactersLeft;

  private YamlAliases(int characters) {
    charactersLeft = (long) characters + MORE_CHARACTERS_MAX;
  }

  /** @throws IllegalArgumentException when a pointer is within what it stands for, or all together would be too much */
  static String writtenOut(String yaml, LoaderOptions limits) throws IOException {
    List<Event> events = new ArrayList<>();
    try {
      new Yaml(limits).parse(new StringReader(yaml)).forEach(events::add);
    } catch (YAMLException malformed) {
      // The reader after this one says on which line.
      return yaml;
    }
    checkMerges(events);
    if (events.stream().noneMatch(AliasEvent.class::isInstance)) {
      return yaml;
    }
    YamlAliases aliases = new YamlAliases(yaml.length());
    aliases.write(events);
    DumperOptions options = new DumperOptions();
    options.setSplitLines(false);
    StringWriter text = new StringWriter();
    Emitter emitter = new Emitter(text, options);
    for (Event event : aliases.written) {
      emitter.emit(event);
    }
    return text.toString();
  }

  static boolean isMergeKey(JsonParser parser) throws IOException {
    return parser.hasToken(JsonToken.FIELD_NAME) && MERGE.equals(parser.currentName());
  }

  /** Checks the text for the three ways to write a global tag, because Jackson hides the tag of a mapping's first key. */
  static boolean mayHaveMergeTag(String yaml) {
    return yaml.contains("!!") || yaml.contains("!<") || yaml.contains("%TAG");
  }

  /** {@link #merge} goes by the text of a key, and generators by its tag: where those differ, a change could pass unseen. */
  private static void checkMerges(List<Event> events) {
    Deque<Boolean> inMaps = new ArrayDeque<>();
    Deque<Integer> placesAround = new ArrayDeque<>();
    int place = 0;
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i) instanceof ScalarEvent key && Boolean.TRUE.equals(inMaps.peek()) && place % 2 == 0
          && !(events.get(i + 1) instanceof ScalarEvent) && isMerge(key) != key.getValue().equals(MERGE)) {
        throw new IllegalArgumentException("a merge key must be << without quotes; to use << as a name, write the document as JSON (line "
            + (key.getStartMark().getLine() + 1) + ")");
      }
      if (events.get(i) instanceof CollectionStartEvent) {
        inMaps.push(events.get(i) instanceof MappingStartEvent);
        placesAround.push(place);
        place = 0;
      } else if (events.get(i) instanceof CollectionEndEvent) {
        inMaps.pop();
        place = placesAround.pop() + 1;
      } else {
        place++;
      }
    }
  }

  private static boolean isMerge(ScalarEvent key) {
    return key.getTag() == null ? key.isPlain() && key.getValue().equals(MERGE) : key.getTag().equals(Tag.MERGE.getValue());
  }

  /** A collection that has begun at this place of what is written; its name may be null. */
  private record Open(String name, int from) {}

  private void write(List<Event> events) {
    Deque<Open> open = new ArrayDeque<>();
    // Of two with one name the one that begins later counts, though it is within the other.
    Map<String, Integer> latest = new HashMap<>();
    for (Event event : events) {
      String name = event instanceof NodeEvent node && !(event instanceof AliasEvent) ? node.getAnchor() : null;
      int from = written.size();
      add(event instanceof AliasEvent alias ? meantBy(alias) : List.of(withoutName(event)));
      if (name != null) {
        latest.put(name, from);
        named.put(name, event instanceof ScalarEvent ? List.of(written.get(from)) : null);
      }
      if (event instanceof CollectionStartEvent) {
        open.push(new Open(name, from));
      } else if (event instanceof CollectionEndEvent) {
        Open ended = open.pop();
        if (ended.name() != null && latest.get(ended.name()) == ended.from()) {
          named.put(ended.name(), List.copyOf(written.subList(ended.from(), written.size())));
        }
      }
    }
  }

  private List<Event> meantBy(AliasEvent alias) {
    List<Event> meant = named.get(alias.getAnchor());
    if (meant == null) {
      String cause = named.containsKey(alias.getAnchor()) ? " is inside the value that it refers to" : " has no preceding anchor";
      throw new IllegalArgumentException("line " + (alias.getStartMark().getLine() + 1) + ": the YAML alias *" + alias.getAnchor() + cause);
    }
    return meant;
  }

  private void add(List<Event> events) {
    for (Event event : events) {
      written.add(event);
      charactersLeft -= event instanceof ScalarEvent text ? text.getValue().length() : 0;
    }
    if (written.size() > EVENTS_MAX || charactersLeft < 0) {
      throw new IllegalArgumentException("the YAML aliases expand to too many values");
    }
  }

  private static Event withoutName(Event event) {
    if (event instanceof ScalarEvent text) {
      return new ScalarEvent(null, text.getTag(), text.getImplicit(), text.getValue(), text.getStartMark(), text.getEndMark(), text.getScalarStyle());
    }
    if (event instanceof MappingStartEvent map) {
      return new MappingStartEvent(null, map.getTag(), map.getImplicit(), map.getStartMark(), map.getEndMark(), map.getFlowStyle());
    }
    return event instanceof SequenceStartEvent list
        ? new SequenceStartEvent(null, list.getTag(), list.getImplicit(), list.getStartMark(), list.getEndMark(), list.getFlowStyle()) : event;
  }

  /** Puts the members of what stands under the key for merging beside it; what is there already goes before. */
  static void merge(JsonNode node) {
    if (node instanceof ObjectNode object && (object.path(MERGE).isObject() || object.path(MERGE).isArray())) {
      JsonNode merged = object.remove(MERGE);
      for (JsonNode each : merged.isArray() ? merged : List.of(merged)) {
        merge(each);
        each.properties().forEach(member -> object.putIfAbsent(member.getKey(), member.getValue()));
      }
    }
    node.forEach(YamlAliases::merge);
  }
}
