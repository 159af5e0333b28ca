package dev.agwp.spec.diff.report;

/**
 * A part of an API as a noun phrase.
 *
 * @param name for example "query parameter `limit`"
 * @param owner for example "`GET /orders`"; empty if the name identifies the part
 */
record Subject(String name, String owner) {
  static Subject of(String name) {
    return new Subject(name, "");
  }

  Subject part(String partName) {
    return new Subject(partName, phrase("of"));
  }

  /** Joins the name and the owner with a preposition such as "of", "to" or "from". */
  String phrase(String preposition) {
    return owner.isEmpty() ? name : name + " " + preposition + " " + owner;
  }
}
