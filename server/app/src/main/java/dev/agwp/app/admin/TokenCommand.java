package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.worker.DurationOption;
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
    description = "Creates, lists and revokes API tokens. Running servers apply changes within three seconds.",
    subcommands = {TokenCommand.Create.class, TokenCommand.Show.class, TokenCommand.Revoke.class})
public final class TokenCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command: agwp-server token create, list or revoke");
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

    Database open(DatabaseOption option) {
      return option.open();
    }

    int onTokens(ToIntFunction<Tokens> work) {
      try (Database database = open(db)) {
        return work.applyAsInt(new Tokens(database));
      } catch (CannotOpenDatabase | ApiException refused) {
        return failed(refused.getMessage());
      } catch (PersistenceException refused) {
        return failed(CannotOpenDatabase.why(refused));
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
          "Creates a token and prints it on standard output. The token is shown only once, because only its hash is stored.",
          "Once a token exists, every server on this database requires credentials."})
  static final class Create extends OnDatabase {
    private static final int PATTERNS_MAX = 32;

    @Option(names = "--principal", paramLabel = "NAME", required = true,
        description = "Owner of the token: " + Names.PRINCIPAL_RULE + ". Tokens with the same principal can act on each other's claims.")
    private String principal;

    @Option(names = "--scope", paramLabel = "SCOPE", required = true, split = ",", converter = ScopeOption.class,
        description = "Comma-separated scopes to grant: enqueue, work, read, operate.")
    private List<Scope> scopes;

    @Option(names = "--queue", paramLabel = "PATTERN", split = ",", defaultValue = "*",
        description = "Queues that the token may access. Repeatable. A pattern is " + Names.QUEUE_PATTERN_RULE + " (default: ${DEFAULT-VALUE}, all).")
    private List<String> queues;

    @Option(names = "--expires", paramLabel = "DURATION", converter = DurationOption.class,
        description = "Lifetime of the token, such as 90d, 12h, 30m or 45s, at most 3650d (default: never expires).")
    private Duration lifetime;

    @Override
    Database open(DatabaseOption option) {
      return option.openOrCreate();
    }

    @Override
    public Integer call() {
      if (!Names.isPrincipal(principal)) {
        throw new ParameterException(command().commandLine(), "--principal must be " + Names.PRINCIPAL_RULE + "; got " + principal);
      }
      queues.stream().filter(pattern -> !Names.isQueuePattern(pattern)).findFirst().ifPresent(pattern -> {
        throw new ParameterException(command().commandLine(), "--queue must be " + Names.QUEUE_PATTERN_RULE + "; got " + pattern);
      });
      if (queues.size() > PATTERNS_MAX) {
        throw new ParameterException(command().commandLine(), "--queue can be specified at most " + PATTERNS_MAX + " times");
      }
      return onTokens(tokens -> {
        String token = tokens.create(principal, scopes, new NamePatterns(queues), lifetime);
        print(token);
        if (System.out.checkError()) {
          return failed("The token could not be written (full disk or closed pipe?), so it is revoked: "
              + tokens.revoke(Tokens.idOf(token)).id() + ". Create another token: servers now require credentials.");
        }
        return 0;
      });
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists all tokens, oldest first, without their secrets. The time of last use can lag by a minute.")
  static final class Show extends OnDatabase {
    @Override
    public Integer call() {
      return onTokens(tokens -> {
        Table table = new Table("ID", "PRINCIPAL", "SCOPES", "QUEUES", "CREATED", "EXPIRES", "REVOKED", "LAST USED");
        table.hide("CREATED").truncate("QUEUES", 16).truncate("SCOPES", 16).hide("LAST USED").hide("EXPIRES").hide("QUEUES");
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
          "Revokes a token. Servers reject it within three seconds; its claims remain until their leases expire.",
          "Revoking the last token does not turn authentication off."})
  static final class Revoke extends OnDatabase {
    private static final int TRIES_MAX = 12;

    @Parameters(paramLabel = "ID", description = "Token ID, as shown by token list: the part of the token between the two underscores.")
    private String id;

    @Override
    public Integer call() {
      return onTokens(tokens -> {
        TokenRow token = revoke(tokens, TRIES_MAX);
        if (token == null) {
          return failed("No token has the ID " + id + "; see agwp-server token list");
        }
        print("Token " + id + " of " + token.principal() + " was revoked at " + Show.time(token.revokedAt()));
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
        failed("Not revoked yet, retrying: " + busy.getMessage());
        return revoke(tokens, tries - 1);
      }
    }
  }
}
