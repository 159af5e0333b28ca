package dev.agwp.compat.api;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.util.List;

/** Compares Python clients with griffe. */
final class StockPythonClients implements StockClients {
  private static final StockGenerator CLIENTS = new StockGenerator("python", List.of("apis", "models", "supportingFiles"));

  @Override
  public String language() {
    return "Python";
  }

  @Override
  public void generate(List<String> documents) throws IOException {
    Command.installed("python3", "python3");
    CLIENTS.generate(documents);
  }

  @Override
  public List<String> breakingChanges(DocumentPair pair) {
    return new PythonApiChecker().run("stock_breaking_changes.py", CLIENTS.client(pair.before()), CLIENTS.client(pair.after())).stream()
        .map(change -> change.replaceFirst("^openapi_client\\.(?:(?:api|models)\\.(?:[a-z_]+\\.)?)?", "")).toList();
  }
}
