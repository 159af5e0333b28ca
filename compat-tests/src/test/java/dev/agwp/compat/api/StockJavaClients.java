package dev.agwp.compat.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import japicmp.cmp.JApiCmpArchive;
import japicmp.model.JApiClass;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.bytecode.MethodParametersAttribute;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Compares compiled Java clients with japicmp, and also by the positions of their parameters, because swapped strings still compile. */
final class StockJavaClients implements StockClients {
  private static final StockGenerator CLIENTS = new StockGenerator("java", List.of("apis", "models", "webhooks"));
  /** ApiClient and the other classes that every client needs. They are generated and compiled once, from a document without operations. */
  private static final StockGenerator SUPPORT = new StockGenerator("java", List.of("supportingFiles"));
  private static final String EMPTY_DOCUMENT = """
      {"openapi": "3.0.3", "info": {"title": "Pets", "version": "1.0.0"}, "paths": {}}""";
  private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
  private static final java.util.spi.ToolProvider JAR = java.util.spi.ToolProvider.findFirst("jar").orElseThrow();

  @Override
  public String language() {
    return "Java";
  }

  @Override
  public void generate(List<String> documents) throws IOException {
    SUPPORT.generate(List.of(EMPTY_DOCUMENT));
    CLIENTS.generate(documents);
    Path support = SUPPORT.client(EMPTY_DOCUMENT);
    String libraries = System.getProperty("java.class.path");
    compile(List.of(support), libraries);
    compile(documents.stream().map(CLIENTS::client).toList(), jar(support) + File.pathSeparator + libraries);
  }

  private static void compile(List<Path> clients, String classPath) throws IOException {
    // One file manager opens each library once.
    try (StandardJavaFileManager files = JAVAC.getStandardFileManager(null, null, UTF_8)) {
      files.setLocation(StandardLocation.CLASS_PATH, Stream.of(classPath.split(File.pathSeparator)).map(File::new).toList());
      for (Path client : clients) {
        if (!Files.exists(jar(client))) {
          compile(client, files);
        }
      }
    }
  }

  private static void compile(Path client, StandardJavaFileManager files) throws IOException {
    Path classes = Files.createDirectories(client.resolve("classes"));
    files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
    StringWriter messages = new StringWriter();
    try (Stream<Path> generated = Files.walk(client.resolve("src/main/java"))) {
      List<Path> sources = generated.filter(Files::isRegularFile).toList();
      if (!JAVAC.getTask(messages, files, null, List.of("-parameters", "-proc:none"), null, files.getJavaFileObjectsFromPaths(sources)).call()) {
        throw new IllegalStateException("the client in " + client + " does not compile:\n" + messages);
      }
    }
    JAR.run(System.out, System.err, "cf", jar(client).toString(), "-C", classes.toString(), ".");
  }

  private static Path jar(Path client) {
    return client.resolve("client.jar");
  }

  @Override
  public List<String> breakingChanges(DocumentPair pair) {
    List<String> changes = new ArrayList<>();
    for (JApiClass type : JvmApiChecker.compare(archives(pair.before()), archives(pair.after()))) {
      String name = type.getFullyQualifiedName();
      // Only Gson uses the type adapters.
      if (type.getOldClass().isEmpty() || name.contains("$CustomTypeAdapterFactory") || name.endsWith("$Adapter")) {
        continue;
      }
      changes.addAll(new JvmApiChecker("java").breakingChanges(type));
      type.getConstructors().forEach(each -> moved("new " + name, each.getOldConstructor(), each.getNewConstructor()).ifPresent(changes::add));
      type.getMethods().forEach(each -> moved(name + "." + each.getName(), each.getOldMethod(), each.getNewMethod()).ifPresent(changes::add));
    }
    return changes.stream().map(change -> change.replaceAll("org\\.openapitools\\.client\\.\\w+\\.", "")).toList();
  }

  private static List<JApiCmpArchive> archives(String document) {
    return Stream.of(CLIENTS.client(document), SUPPORT.client(EMPTY_DOCUMENT)).map(client -> new JApiCmpArchive(jar(client).toFile(), "1")).toList();
  }

  /** A parameter that keeps its name but not its position. A new name alone does not affect callers. */
  private static Optional<String> moved(String member, Optional<? extends CtBehavior> before, Optional<? extends CtBehavior> after) {
    List<String> old = before.map(StockJavaClients::parameterNames).orElse(List.of());
    List<String> current = after.map(StockJavaClients::parameterNames).orElse(List.of());
    return old.stream().filter(name -> current.contains(name) && current.indexOf(name) != old.indexOf(name)).findFirst()
        .map(name -> member + "(" + String.join(", ", old) + ") PARAMETER_MOVED");
  }

  private static List<String> parameterNames(CtBehavior behavior) {
    return behavior.getMethodInfo().getAttribute(MethodParametersAttribute.tag) instanceof MethodParametersAttribute names
        ? IntStream.range(0, names.size()).mapToObj(names::parameterName).toList()
        : List.of();
  }
}
