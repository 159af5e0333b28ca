package dev.agwp.server.testing.faults;

import dev.agwp.server.testing.Api;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.assertj.core.util.introspection.FieldSupport;
import org.sqlite.Function;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/** Holds the writer of a server on SQLite inside a commit, in native code and deaf to interrupts, as a disk does that does not answer an fsync. */
public final class HangingDisk implements AutoCloseable {
  private final CompletableFuture<Void> hangs = new CompletableFuture<>();
  private final CompletableFuture<Void> answers = new CompletableFuture<>();
  private volatile boolean atNextCommit;
  private volatile boolean atShrinking;

  private HangingDisk() {}

  /** From the commit of a job on this queue on, until it is closed: what the server writes by itself before that goes through. */
  public static HangingDisk under(Api api, String queue) {
    return new HangingDisk().listenTo(FieldSupport.extraction().fieldValue("database.writePool", DataSource.class, api.server()), queue);
  }

  /** From when the file is made smaller on. */
  public static HangingDisk underShrinking(Api api) {
    HangingDisk disk = under(api, "");
    disk.atShrinking = true;
    return disk;
  }

  private HangingDisk listenTo(DataSource oneWriter, String queue) {
    try (Connection writer = oneWriter.getConnection(); Statement statement = writer.createStatement()) {
      SQLiteConnection sqlite = writer.unwrap(SQLiteConnection.class);
      Function.create(sqlite, "hang", new Function() {
        @Override
        protected void xFunc() {
          atNextCommit = true;
        }
      });
      statement.execute("create temp trigger hang after insert on job when new.queue = '" + queue + "' begin select hang(); end");
      sqlite.addCommitListener(new SQLiteCommitListener() {
        @Override
        public void onCommit() {
          if (atNextCommit || atShrinking && StackWalker.getInstance().walk(all -> all.anyMatch(at -> at.getMethodName().equals("shrink")))) {
            hangs.complete(null);
            answers.join();
          }
        }

        @Override
        public void onRollback() {}
      });
      return this;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** Completes when the writer has come to hang. */
  public CompletableFuture<Void> hangs() {
    return hangs;
  }

  @Override
  public void close() {
    answers.complete(null);
  }
}
