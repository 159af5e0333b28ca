package dev.agwp.app.direct;

import dev.agwp.app.configuration.Configuration;
import dev.agwp.app.configuration.Setting;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.storage.sqlite.SqliteUrl;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --db}, the same for every command. */
public final class DatabaseOption {
  @Option(names = "--db", paramLabel = "URL", defaultValue = "${env:AGWP_DB:-jdbc:sqlite:agwp.db}",
      description = "Database URL: jdbc:sqlite:FILE, or, for a database that several servers share, postgres://USER:PASSWORD@HOST/NAME or "
          + "jdbc:postgresql://HOST/NAME?user=USER&password=PASSWORD. Default: the environment variable AGWP_DB, which keeps the password out of the "
          + "process list, or else jdbc:sqlite:agwp.db in the working directory.")
  private String url;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  public String url() {
    return url;
  }

  /** @throws CannotOpenDatabase if the database is unreachable, or is an SQLite file that does not exist */
  public Database open() {
    return open(existing -> {
      missingFile().ifPresent(file -> {
        throw noDatabase(file, "");
      });
      return AgwpDatabase.open(existing);
    });
  }

  /**
   * Like {@link #open}, but creates an SQLite file that the command line names or that has an absolute path. Any other path is shared with a server,
   * and names another file in each working directory.
   */
  public Database openOrCreate() {
    return open(named -> {
      Optional<Path> relative = missingFile().filter(file -> !file.isAbsolute());
      if (relative.isPresent() && !isOnCommandLine()) {
        throw noDatabase(relative.get(), ". To create a database for a new server, specify --db jdbc:sqlite:" + relative.get());
      }
      Database database = AgwpDatabase.open(named);
      relative.ifPresent(file -> command.commandLine().getErr().println("Created a new database at " + file.toAbsolutePath()));
      return database;
    });
  }

  private boolean isOnCommandLine() {
    return !command.findOption("--db").originalStringValues().isEmpty() && setting().isEmpty();
  }

  private Optional<Path> missingFile() {
    try {
      return DatabaseKind.of(url) == DatabaseKind.SQLITE ? Optional.of(SqliteUrl.file(url)).filter(Files::notExists) : Optional.empty();
    } catch (InvalidPathException reportedWhenOpened) {
      return Optional.empty();
    }
  }

  private static CannotOpenDatabase noDatabase(Path file, String alternative) {
    return new CannotOpenDatabase("there is no database at " + file.toAbsolutePath()
        + "; run the command in the server's working directory, or specify the server's database with --db" + alternative, null);
  }

  /** @throws CannotOpenDatabase as {@link #open}, and if the schema is that of another release */
  public Database openToRead() {
    return open(AgwpDatabase::openToRead);
  }

  /** As {@link #openToRead}, but accepts the schema of any release. */
  public Database openToInspect() {
    return open(AgwpDatabase::openToInspect);
  }

  private Database open(Function<String, Database> opener) {
    try {
      return opener.apply(url);
    } catch (CannotOpenDatabase failed) {
      throw new CannotOpenDatabase(withSource(failed.getMessage()), failed.getCause());
    }
  }

  /** If a variable or the configuration file sets the URL, names that source at the end of the message's first line. */
  public String withSource(String message) {
    return setting()
        .map(setting -> message.replaceFirst("(?m)$", Matcher.quoteReplacement(" (--db is set by " + setting.source() + ")"))).orElse(message);
  }

  private Optional<Setting> setting() {
    return Configuration.applied(command).stream().filter(setting -> Setting.key(setting.option()).equals("db")).findFirst();
  }
}
