package dev.agwp.compat.api;

import java.io.IOException;
import java.util.List;

/** Generates the clients of documents in one language, and compares their public APIs. */
interface StockClients {
  /** The name of the language, as the published page writes it. */
  String language();

  void generate(List<String> documents) throws IOException;

  /** What breaks programs that use the old client. Both documents must have been generated. */
  List<String> breakingChanges(DocumentPair pair) throws IOException;
}
