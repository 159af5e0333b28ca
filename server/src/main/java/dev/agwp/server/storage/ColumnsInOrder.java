package dev.agwp.server.storage;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.sql.CallableStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ibatis.cursor.Cursor;
import org.apache.ibatis.executor.ExecutorException;
import org.apache.ibatis.executor.resultset.ResultSetHandler;
import org.apache.ibatis.mapping.MappedStatement;

/**
 * Makes the rows of a statement whose {@code resultType} has a public constructor of {@link Columns}. MyBatis would ask the driver about each column
 * for each statement, and look each up by its name for each row.
 */
public final class ColumnsInOrder implements ResultSetHandler {
  private static final ClassValue<Optional<ResultSetHandler>> OF_TYPE = new ClassValue<>() {
    @Override
    protected Optional<ResultSetHandler> computeValue(Class<?> type) {
      return Stream.of(type.getConstructors()).filter(made -> List.of(made.getParameterTypes()).equals(List.of(Columns.class))).findAny()
          .map(ColumnsInOrder::new);
    }
  };

  private final Constructor<?> constructor;

  private ColumnsInOrder(Constructor<?> constructor) {
    this.constructor = constructor;
  }

  /** Empty where the rows of this statement are left to MyBatis. */
  public static Optional<ResultSetHandler> of(MappedStatement statement) {
    return statement.getResultMaps().size() == 1 ? OF_TYPE.get(statement.getResultMaps().get(0).getType()) : Optional.empty();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <E> List<E> handleResultSets(Statement statement) throws SQLException {
    List<E> rows = new ArrayList<>();
    try (ResultSet result = statement.getResultSet()) {
      while (result.next()) {
        rows.add((E) row(result));
      }
    }
    return rows;
  }

  private Object row(ResultSet result) throws SQLException {
    try {
      return constructor.newInstance(new Columns(result));
    } catch (ReflectiveOperationException failed) {
      if (failed instanceof InvocationTargetException && failed.getCause() instanceof SQLException ofDatabase) {
        throw ofDatabase;
      }
      throw new ExecutorException("a row cannot be read by " + constructor, failed);
    }
  }

  @Override
  public <E> Cursor<E> handleCursorResultSets(Statement statement) {
    throw new UnsupportedOperationException("rows that read their own columns come as a list; ask for a page at a time");
  }

  @Override
  public void handleOutputParameters(CallableStatement statement) {
    throw new UnsupportedOperationException("rows that read their own columns come from a query, not from a procedure");
  }
}
