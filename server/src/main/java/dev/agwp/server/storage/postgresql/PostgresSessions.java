package dev.agwp.server.storage.postgresql;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.ibatis.datasource.unpooled.UnpooledDataSource;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/** Connections to PostgreSQL that have the settings which the statements were written for, whatever the database and the role say. */
public final class PostgresSessions {
  /** A statement after a lock must see what was committed while it waited: else a limit of a queue is counted too low. */
  private static final String READ_COMMITTED = "set default_transaction_isolation = 'read committed'";
  /** A query fails if row-level security applies to it, because hidden rows would be treated as missing. */
  private static final String NO_HIDDEN_ROWS = "set row_security = off";
  /** A commit waits for the disk and for any synchronous standby. The remote_write and remote_apply levels do so too, and are kept. */
  private static final String DURABLE_COMMITS = "select set_config('synchronous_commit', "
      + "regexp_replace(current_setting('synchronous_commit'), '^(off|local)$', 'on'), false)";
  /** Slightly above statement_timeout, which a frozen database does not enforce. */
  public static final int SOCKET_TIMEOUT_SECONDS = 17;
  private static final String APPLICATION_NAME = "agwp-server";
  private static final String PROBE_NAME = "agwp-server-probe";

  private final String url;
  private final PostgresSchema schema;

  private PostgresSessions(String url, PostgresSchema schema) {
    this.url = url;
    this.schema = schema;
  }

  /** Connects to a JDBC URL to check for an unsuitable pooler and to find the schema. Leaves no connection open. */
  public static PostgresSessions of(String url) throws SQLException {
    Properties driver = new Properties();
    // Not the name of a running server, which would block another replica's migration.
    PGProperty.APPLICATION_NAME.set(driver, PROBE_NAME);
    PGProperty.SOCKET_TIMEOUT.set(driver, SOCKET_TIMEOUT_SECONDS);
    String withoutSchema = PostgresUrl.withoutCurrentSchema(url);
    try (Connection connection = DriverManager.getConnection(withoutSchema, driver)) {
      PoolerCheck.requireOwnSession(connection, withoutSchema);
      return new PostgresSessions(withoutSchema, PostgresSchema.resolve(connection, url));
    } catch (SQLException failed) {
      throw FullPooler.explain(failed);
    }
  }

  public PostgresSchema schema() {
    return schema;
  }

  /** What the driver is told for a connection that only asks whether the database answers, and waits so long at each step. */
  public static Properties ofProbe(int waitSeconds) {
    Properties driver = new Properties();
    PGProperty.APPLICATION_NAME.set(driver, PROBE_NAME);
    Stream.of(PGProperty.LOGIN_TIMEOUT, PGProperty.CONNECT_TIMEOUT, PGProperty.SOCKET_TIMEOUT).forEach(each -> each.set(driver, waitSeconds));
    return driver;
  }

  /**
   * Applies the schema and the settings by statement, because poolers reject or drop startup parameters. A setting that {@code options} in the URL
   * names is left alone.
   *
   * @param settings each as {@code name=value}
   * @param then statements that each connection runs too
   */
  public DataSource dataSource(Properties driver, List<String> settings, String... then) {
    Stream<String> durability = isSetByUrl("synchronous_commit") ? Stream.empty() : Stream.of(DURABLE_COMMITS);
    Stream<String> sets = settings.stream().map(setting -> setting.split("="))
        .filter(setting -> !isSetByUrl(setting[0]))
        .map(setting -> "set " + setting[0] + " = '" + setting[1] + "'");
    String first = Stream.of(durability, sets, Stream.of(READ_COMMITTED, NO_HIDDEN_ROWS), Stream.of(then)).flatMap(statements -> statements)
        .collect(joining("; "));
    driver.putIfAbsent(PGProperty.APPLICATION_NAME.getName(), APPLICATION_NAME);
    // Not by the pool, which would allow a slow database half a second for it.
    return new UnpooledDataSource(Driver.class.getName(), url, driver) {
      @Override
      public Connection getConnection() throws SQLException {
        try {
          return connect();
        } catch (SQLException failed) {
          throw FullPooler.explain(failed);
        }
      }

      private Connection connect() throws SQLException {
        Connection connection = super.getConnection();
        try (Statement statement = connection.createStatement()) {
          schema.applyTo(connection);
          statement.execute(first);
          return connection;
        } catch (SQLException failed) {
          connection.close();
          throw failed;
        }
      }
    };
  }

  private boolean isSetByUrl(String setting) {
    String options = Driver.parseURL(url, null).getProperty(PGProperty.OPTIONS.getName(), "").toLowerCase(Locale.ROOT).replace('-', '_');
    return options.matches("(?s).*(\\s|_c|__)" + setting + "=.*");
  }
}
