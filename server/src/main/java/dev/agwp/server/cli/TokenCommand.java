package dev.agwp.server.cli;

import dev.agwp.server.access.Names;
import dev.agwp.server.access.TokenRow;
import dev.agwp.server.access.Tokens;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp-server token}: the tokens that callers show. */
@Command(
    name = "token",
    mixinStandardHelpOptions = true,
    description = "Makes, lists and revokes the tokens that callers show. Running servers notice within three seconds.",
    subcommands = {TokenCommand.Create.class, TokenCommand.Show.class, TokenCommand.Revoke.class})
public final class TokenCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Say what to do: agwp-server token create, list or revoke");
  }

  /** What the three have in common: a database, and an end with 1 when it cannot be opened. */
  abstract static class OnDatabase implements Callable<Integer> {
    private static final int FAILED = 1;

    @Mixin
    private DatabaseOption db;

    @Spec
    private CommandSpec command;

    CommandSpec command() {
      return command;
    }

    int onTokens(ToIntFunction<Tokens> work) {
      try (Database database = db.open()) {
        return work.applyAsInt(new Tokens(database));
      } catch (CannotOpenDatabase | ApiException refused) {
        return failed(refused.getMessage());
      } catch (PersistenceException refused) {
        return failed(DatabaseOption.why(refused));
      }
    }

    int failed(String why) {
      command.commandLine().getErr().println(why);
      return FAILED;
    }

    void print(String line) {
      command.commandLine().getOut().println(line);
    }
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {
          "Makes a token and prints it, alone on one line of standard output. It is shown this once: only its hash is stored.",
          "From the first token on, servers of this database ask every caller for a credential."})
  static final class Create extends OnDatabase {
    private static final int PATTERNS_MAX = 32;

    @Option(names = "--principal", paramLabel = "NAME", required = true,
        description = "Whose the token is, " + Names.PRINCIPAL_RULE + ". Who has another token of the same principal can act for its claims.")
    private String principal;

    @Option(names = "--scope", paramLabel = "SCOPE", required = true, split = ",", converter = ScopeOption.class,
        description = "What its holder may do, one or more of enqueue, work, read, operate, parted by commas.")
    private List<Scope> scopes;

    @Option(names = "--queue", paramLabel = "PATTERN", split = ",", defaultValue = "*",
        description = "The queues it is for, once for each pattern: " + Names.QUEUE_PATTERN_RULE + " (default: ${DEFAULT-VALUE}, all).")
    private List<String> queues;

    @Option(names = "--expires", paramLabel = "DURATION", converter = DurationOption.class,
        description = "When it ends, such as 90d, 12h, 30m or 45s from now, at most 3650d (default: never).")
    private Duration lifetime;

    @Override
    public Integer call() {
      if (!Names.isPrincipal(principal)) {
        throw new ParameterException(command().commandLine(), "--principal must be " + Names.PRINCIPAL_RULE + "; got " + principal);
      }
      queues.stream().filter(pattern -> !Names.isQueuePattern(pattern)).findFirst().ifPresent(pattern -> {
        throw new ParameterException(command().commandLine(), "--queue must be " + Names.QUEUE_PATTERN_RULE + "; got " + pattern);
      });
      if (queues.size() > PATTERNS_MAX) {
        throw new ParameterException(command().commandLine(), "--queue must be given at most " + PATTERNS_MAX + " times");
      }
      return onTokens(tokens -> {
        String token = tokens.create(principal, scopes, new NamePatterns(queues), lifetime);
        print(token);
        if (System.out.checkError()) {
          return failed("The token could not be written, as to a full disk or a pipe that nobody reads, so it is revoked: "
              + tokens.revoke(Tokens.idOf(token)).id() + ". Make another: servers ask for a credential all the same.");
        }
        return 0;
      });
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists all tokens ever made, oldest first, without their secrets. The last use is behind by up to a minute.")
  static final class Show extends OnDatabase {
    @Override
    public Integer call() {
      return onTokens(tokens -> {
        Table table = new Table("ID", "PRINCIPAL", "SCOPES", "QUEUES", "CREATED", "EXPIRES", "REVOKED", "LAST USED");
        tokens.list().forEach(token -> table.row(token.id(), token.principal(), token.scopes().replace(' ', ','), token.queues().replace(' ', ','),
            time(token.createdAt()), time(token.expiresAt()), time(token.revokedAt()), time(token.lastUsedAt())));
        print(table.text(Ansi.OFF));
        return 0;
      });
    }

    private static String time(Long epochMs) {
      return epochMs == null ? "-" : Timestamps.ofMillis(epochMs).toInstant().toString();
    }
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = {
          "Ends a token. Servers refuse it within three seconds; its claims stay until their leases run out.",
          "Revoking the last token does not open the server again."})
  static final class Revoke extends OnDatabase {
    private static final int TRIES_MAX = 12;

    @Parameters(paramLabel = "ID", description = "The token's id, as `token list` shows it: what stands between the two _ of the token.")
    private String id;

    @Override
    public Integer call() {
      return onTokens(tokens -> {
        TokenRow token = revoke(tokens, TRIES_MAX);
        if (token == null) {
          return failed("No token has the id " + id + "; see agwp-server token list");
        }
        print("The token " + id + " of " + token.principal() + " is revoked since " + Show.time(token.revokedAt()));
        return 0;
      });
    }

    /** Who has stolen the token can keep an SQLite busy with it. */
    private TokenRow revoke(Tokens tokens, int tries) {
      try {
        return tokens.revoke(id);
      } catch (ApiException busy) {
        if (busy.code() != ErrorCode.UNAVAILABLE || tries == 1) {
          throw busy;
        }
        failed("Not revoked yet, trying again: " + busy.getMessage());
        return revoke(tokens, tries - 1);
      }
    }
  }
}
