package dev.agwp.server.storage;

import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.server.storage.postgresql.IdentityMapper;
import dev.agwp.server.storage.postgresql.ReplicaMapper;
import dev.agwp.server.storage.sqlite.FileMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ibatis.builder.xml.XMLMapperBuilder;
import org.apache.ibatis.datasource.unpooled.UnpooledDataSource;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.executor.parameter.ParameterHandler;
import org.apache.ibatis.executor.resultset.ResultSetHandler;
import org.apache.ibatis.io.Resources;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.LocalCacheScope;
import org.apache.ibatis.session.ResultHandler;
import org.apache.ibatis.session.RowBounds;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;

/** The mapper files, read once for each kind of database: that takes longer than all else of a start. */
final class Mappers {
  private static final String DIALECT = "dev/agwp/server/storage/Dialect.xml";
  private static final Map<Read, SqlSessionFactory> SESSIONS = new ConcurrentHashMap<>();

  private record Read(DatabaseKind kind, List<Class<?>> mappers) {}

  private static final class ReadingColumnsInOrder extends Configuration {
    ReadingColumnsInOrder(Environment environment) {
      super(environment);
    }

    @Override
    @SuppressWarnings("rawtypes")
    public ResultSetHandler newResultSetHandler(
        Executor executor, MappedStatement statement, RowBounds bounds, ParameterHandler parameters, ResultHandler each, BoundSql sql) {
      return ColumnsInOrder.of(statement).orElseGet(() -> super.newResultSetHandler(executor, statement, bounds, parameters, each, sql));
    }
  }

  private Mappers() {}

  /** Makes sessions on connections that it is given. */
  static SqlSessionFactory sessions(DatabaseKind kind, List<Class<?>> mappers) {
    return SESSIONS.computeIfAbsent(new Read(kind, mappers), Mappers::read);
  }

  private static SqlSessionFactory read(Read what) {
    // The data source is asked for by nobody.
    Environment environment = new Environment(what.kind().name(), new JdbcTransactionFactory(), new UnpooledDataSource());
    Configuration configuration = new ReadingColumnsInOrder(environment);
    configuration.setDatabaseId(what.kind().databaseId());
    // Statements are logged by a name of their own: the debug level of this server is one line a request.
    configuration.setLogPrefix("sql.");
    configuration.setMapUnderscoreToCamelCase(true);
    configuration.setArgNameBasedConstructorAutoMapping(true);
    // A session must never answer from a cache what another session has changed.
    configuration.setCacheEnabled(false);
    configuration.setLocalCacheScope(LocalCacheScope.STATEMENT);
    // Else MyBatis makes one anew each time that a statement runs whose text varies, and looks for constructors that it has not.
    configuration.getTypeHandlerRegistry().register(JsonRows.class, JsonRows.class);
    parse(configuration, DIALECT);
    parse(configuration, file(ReplicaMapper.class));
    parse(configuration, file(CommitMapper.class));
    parse(configuration, file(IdentityMapper.class));
    parse(configuration, file(FileMapper.class));
    what.mappers().forEach(mapper -> parse(configuration, file(mapper)));
    return new SqlSessionFactoryBuilder().build(configuration);
  }

  private static String file(Class<?> mapper) {
    return mapper.getName().replace('.', '/') + ".xml";
  }

  private static void parse(Configuration configuration, String resource) {
    try (InputStream xml = Resources.getResourceAsStream(resource)) {
      new XMLMapperBuilder(xml, configuration, resource, configuration.getSqlFragments()).parse();
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
