package dev.agwp.cli.gate.local;

import static java.util.Objects.requireNonNull;

import dev.agwp.cli.Agwp;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import picocli.CommandLine;

/**
 * Lets {@code java -jar agwp.jar} run a local gate with the {@code agwp-server.jar} beside it. A {@code Class-Path} in the manifest would make every
 * command open that jar, and would put two SLF4J providers on the class path.
 */
public final class ServerJar {
  private ServerJar() {}

  /**
   * Returns true if this program contains a {@link LocalServer}. Otherwise, runs the parsed command again from agwp-server.jar, which exits the JVM.
   * If that jar is missing, prints the reason and returns false.
   */
  public static boolean provideServer(CommandLine agwp) {
    if (ServiceLoader.load(LocalServer.class).stream().findAny().isPresent()) {
      return true;
    }
    Object arguments = agwp.getParseResult().originalArgs().toArray(String[]::new);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {find().toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      if (loader.findResource("META-INF/services/" + LocalServer.class.getName()) == null) {
        throw new IOException("agwp-server.jar is from another release; install the whole release archive");
      }
      Thread.currentThread().setContextClassLoader(loader);
      loader.loadClass(Agwp.class.getName()).getMethod("main", String[].class).invoke(null, arguments);
    } catch (IOException | URISyntaxException missing) {
      agwp.getErr().println(LocalBackend.CANNOT_START + missing.getMessage());
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
    return false;
  }

  /** Does not use the class's code source: after a class-data archive has moved, Java 25 reports the jar's earlier location, or none. */
  private static Path find() throws IOException, URISyntaxException {
    if (!(requireNonNull(ServerJar.class.getResource("ServerJar.class")).openConnection() instanceof JarURLConnection entry)) {
      throw new IOException("agwp is not running from a jar; install the whole release archive");
    }
    Path jar = Path.of(entry.getJarFileURL().toURI()).resolveSibling("agwp-server.jar");
    if (!Files.isRegularFile(jar)) {
      throw new IOException(jar + " is missing; install the whole release archive, not agwp.jar alone");
    }
    return jar;
  }
}
