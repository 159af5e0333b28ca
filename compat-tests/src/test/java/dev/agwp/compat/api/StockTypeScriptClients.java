package dev.agwp.compat.api;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares the declarations of TypeScript clients, with the checker and the compiler of the TypeScript SDK. */
final class StockTypeScriptClients implements StockClients {
  private static final StockGenerator CLIENTS = new StockGenerator("typescript-fetch", List.of("apis", "models", "supportingFiles"));
  private static final ScriptApiChecker CHECKER = new ScriptApiChecker("typescript", "npm");
  private static final String PACKAGE = """
      {"name": "client", "version": "1.0.0", "exports": {".": {"types": {"require": "entry.d.ts"}}}}""";
  /** The checker includes only the types of Node.js, and the client uses those of browsers. */
  private static final String ENTRY = """
      /// <reference lib="dom" />
      export * from './dist/index';
      """;

  @Override
  public String language() {
    return "TypeScript";
  }

  @Override
  public void generate(List<String> documents) throws IOException {
    Command.installed("npm", "npm");
    CLIENTS.generate(documents);
    Path modules = CHECKER.current().resolve("node_modules");
    for (String document : documents) {
      Path client = CLIENTS.client(document);
      if (!Files.exists(client.resolve("entry.d.ts"))) {
        Command.run(client, List.of(modules.resolve(".bin/tsc").toString(), "index.ts", "--declaration", "--emitDeclarationOnly", "--outDir", "dist",
            "--target", "es2022", "--module", "nodenext", "--skipLibCheck")).orThrow();
        Files.createSymbolicLink(client.resolve("node_modules"), modules);
        Files.writeString(client.resolve("package.json"), PACKAGE);
        Files.writeString(client.resolve("entry.d.ts"), ENTRY);
      }
    }
  }

  @Override
  public List<String> breakingChanges(DocumentPair pair) throws IOException {
    Path after = CLIENTS.client(pair.after());
    return CHECKER.compare(CLIENTS.client(pair.before()), after, after.resolve("findings.txt"));
  }
}
