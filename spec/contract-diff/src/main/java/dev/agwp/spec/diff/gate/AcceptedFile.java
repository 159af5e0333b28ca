package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.core.JsonToken;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.gate.AcceptedBreaks.Entry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Edits an accepted file line by line, so that its comments and layout survive. */
final class AcceptedFile {
  private final List<Entry> entries;
  /** Each with its line terminator. */
  private final List<String> lines;
  private final String newline;
  /** The index of the line on which each mapping starts, by JSON pointer. */
  private final Map<String, Integer> starts = new HashMap<>();

  AcceptedFile(String text) {
    entries = AcceptedBreaks.parse(text).entries();
    newline = text.contains("\r\n") ? "\r\n" : "\n";
    String block = entries.isEmpty() ? text.replaceFirst("(?m)^\\[\\s*]\\s*", "") : text;
    lines = List.of((block.isEmpty() || block.endsWith("\n") ? block : block + newline).split("(?<=\n)"));
    Trees.value(block, parser -> {
      if (parser.currentToken() == JsonToken.START_OBJECT) {
        starts.put(parser.getParsingContext().pathAsPointer().toString(), parser.currentTokenLocation().getLineNr() - 1);
      }
    });
  }

  /** The text without some entries and with new ones at its end. Empty if the layout prevents that, as a flow sequence or an anchor can. */
  Optional<String> edited(List<Entry> obsolete, String added) {
    Set<String> pointers = obsolete.stream().map(Entry::pointer).collect(Collectors.toSet());
    List<Entry> expected = new ArrayList<>(entries.stream().filter(entry -> !pointers.contains(entry.pointer())).toList());
    Set<Integer> remaining = expected.stream().map(Entry::number).collect(Collectors.toSet());
    BitSet removed = new BitSet();
    obsolete.stream().map(entry -> remaining.contains(entry.number()) ? entry.pointer() : "/" + (entry.number() - 1)).distinct()
        .forEach(pointer -> markItem(itemStart(pointer), removed));
    String text = IntStream.range(0, lines.size()).filter(line -> !removed.get(line)).mapToObj(lines::get).collect(Collectors.joining())
        + added.indent(starts.containsKey("/0") ? indentation(itemStart("/0")) : 0).replace("\n", newline);
    expected.addAll(AcceptedBreaks.parse(added).entries());
    try {
      return Optional.of(text).filter(result -> content(AcceptedBreaks.parse(result).entries()).equals(content(expected)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static List<String> content(List<Entry> entries) {
    return entries.stream().map(entry -> entry.document() + entry.identity() + entry.expires()).toList();
  }

  /** The dash of a sequence item can have a line of its own. */
  private int itemStart(String pointer) {
    int line = Math.min(starts.getOrDefault(pointer, 0), lines.size() - 1);
    return line > 0 && lines.get(line - 1).strip().equals("-") ? line - 1 : line;
  }

  /** An item ends with the last line that is indented further than its dash. */
  private void markItem(int start, BitSet removed) {
    int end = start;
    for (int line = start + 1; line < lines.size(); line++) {
      if (!lines.get(line).isBlank() && !lines.get(line).strip().startsWith("#")) {
        if (indentation(line) <= indentation(start)) {
          break;
        }
        end = line;
      }
    }
    removed.set(start, end + 1);
  }

  private int indentation(int line) {
    return lines.get(line).length() - lines.get(line).stripLeading().length();
  }
}
