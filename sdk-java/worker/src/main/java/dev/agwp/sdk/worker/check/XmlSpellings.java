package dev.agwp.sdk.worker.check;

import java.util.List;
import java.util.stream.Stream;

/** How XML writers spell a string. They differ in the characters that they escape, and in the references that they use. */
final class XmlSpellings {
  /** Each list starts with the character itself. */
  private static final List<List<String>> OPTIONAL_ESCAPES =
      List.of(List.of(">", "&gt;"), List.of("\"", "&quot;", "&#34;"), List.of("'", "&apos;", "&#39;"), List.of("\n", "&#10;", "&#xA;"));

  private XmlSpellings() {}

  /** Returns the string as it stands in a CDATA section, in an element and in an attribute. */
  static Stream<String> of(String text) {
    Stream<String> escaped = Stream.of(text.strip().replace("&", "&amp;").replace("<", "&lt;"));
    for (List<String> forms : OPTIONAL_ESCAPES) {
      escaped = escaped.flatMap(spelling -> forms.stream().map(form -> spelling.replace(forms.get(0), form))).distinct();
    }
    return Stream.concat(Stream.of(text), escaped);
  }
}
