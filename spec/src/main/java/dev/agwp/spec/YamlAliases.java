package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/** Writes out what YAML says once and points to elsewhere: the reader of the contract takes a pointer for plain text. */
final class YamlAliases {
  private static final Pattern POINTER = Pattern.compile("(?m)(?:^|[\\s,\\[{])\\*[^\\s,\\[\\]{}*]+\\s*(?:[,\\]}:#]|$)");
  static final String MERGE = "<<";
  /** A few lines can stand for more than any memory holds. */
  private static final int EVENTS_MAX = 5_000_000;

  private final Map<String, List<Event>> named = new HashMap<>();
  private final List<Event> written = new ArrayList<>();

  private YamlAliases() {}

  /** @throws IllegalArgumentException when a pointer is within what it stands for, or all together would be too much */
  static String writtenOut(String yaml, LoaderOptions limits) throws IOException {
    // Most documents have none, and reading them twice takes time.
    if (!mayHavePointers(yaml)) {
      return yaml;
    }
    List<Event> events = new ArrayList<>();
    try {
      new Yaml(limits).parse(new StringReader(yaml)).forEach(events::add);
    } catch (YAMLException malformed) {
      // The reader after this one says on which line.
      return yaml;
    }
    if (events.stream().noneMatch(AliasEvent.class::isInstance)) {
      return yaml;
    }
    YamlAliases aliases = new YamlAliases();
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

  /** Tries the pattern only around each star: over the whole text it takes as long as the parser. */
  private static boolean mayHavePointers(String yaml) {
    Matcher pointer = POINTER.matcher(yaml);
    for (int star = yaml.indexOf('*'); star >= 0; star = yaml.indexOf('*', star + 1)) {
      if (pointer.region(Math.max(0, star - 1), yaml.length()).lookingAt()) {
        return true;
      }
    }
    return false;
  }

  private void write(List<Event> events) {
    Map<String, Integer> open = new HashMap<>();
    List<String> names = new ArrayList<>();
    for (Event event : events) {
      String name = event instanceof NodeEvent node && !(event instanceof AliasEvent) ? node.getAnchor() : null;
      if (event instanceof AliasEvent alias) {
        List<Event> meant = named.get(alias.getAnchor());
        if (meant == null) {
          throw new IllegalArgumentException("the YAML alias *" + alias.getAnchor() + " stands within what it stands for");
        }
        written.addAll(meant);
      } else {
        written.add(withoutName(event));
      }
      if (written.size() > EVENTS_MAX) {
        throw new IllegalArgumentException("the YAML aliases stand for more than can be read");
      }
      if (event instanceof CollectionStartEvent) {
        names.add(name);
        open.put(name, written.size() - 1);
      } else if (event instanceof CollectionEndEvent) {
        String ended = names.remove(names.size() - 1);
        if (ended != null) {
          named.put(ended, List.copyOf(written.subList(open.get(ended), written.size())));
        }
      } else if (name != null) {
        named.put(name, List.of(written.get(written.size() - 1)));
      }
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
