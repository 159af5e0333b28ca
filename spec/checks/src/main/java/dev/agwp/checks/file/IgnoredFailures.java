package dev.agwp.checks.file;

import dev.agwp.checks.file.ShellTokens.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the commands {@code a && b} and {@code ! a} whose failure a script loses. {@code bash -e} does not stop for them, so their status counts only
 * in a condition, before {@code ||} or {@code $?}, and at the end of the script, a function or a subshell.
 *
 * <p>Each method that reads a construct returns the commands whose failure survives only as the status of that construct.
 */
final class IgnoredFailures {
  private static final Set<String> CLOSING = Set.of("then", "elif", "else", "fi", "do", "done", "esac", "}", ")", ";;", ";&", ";;&");
  /** After {@code &&}, these show that the left side is a condition, as in {@code grep -q password file && exit 1}. */
  private static final Set<String> JUMPS = Set.of("exit", "return", "break", "continue", "false");

  private final String script;
  private final List<Token> tokens;
  private final List<Command> ignored = new ArrayList<>();
  private int position;

  /** A command, as one line, and the line of the script on which it starts. */
  record Command(String text, long line) {}

  private IgnoredFailures(String script) {
    this.script = script;
    this.tokens = ShellTokens.of(script);
  }

  static List<Command> in(String script) {
    IgnoredFailures parser = new IgnoredFailures(script);
    while (parser.hasNext()) {
      parser.list();
      // Only a syntax error leaves a token here.
      parser.position++;
    }
    return parser.ignored;
  }

  private List<Command> list() {
    List<Command> last = List.of();
    skipSeparators();
    while (hasNext() && !CLOSING.contains(peek())) {
      if (!nextCommandReadsStatus()) {
        ignored.addAll(last);
      }
      last = andOr();
      if (accept("&")) {
        last = List.of();
      }
      skipSeparators();
    }
    return last;
  }

  private boolean nextCommandReadsStatus() {
    return tokens.subList(position, tokens.size()).stream().takeWhile(token -> !token.isOperator()).anyMatch(token -> token.text().contains("$?"));
  }

  private List<Command> andOr() {
    int start = position;
    int lastPipeline = start;
    boolean afterAnd = false;
    List<Command> last = pipeline();
    while (peek().equals("&&") || peek().equals("||")) {
      afterAnd = peek().equals("&&");
      position++;
      skipSeparators();
      lastPipeline = position;
      last = pipeline();
    }
    List<String> words = tokens.subList(lastPipeline, position).stream().map(Token::text).toList();
    if (words.indexOf("!") != 0 && !(afterAnd && words.stream().noneMatch(JUMPS::contains))) {
      return last;
    }
    int offset = tokens.get(start).start();
    String text = script.substring(offset, tokens.get(position - 1).end()).replace("\\\n", " ").replaceAll("\\s*\\n\\s*| {2,}", " ");
    return List.of(new Command(text, script.substring(0, offset).chars().filter(c -> c == '\n').count() + 1));
  }

  private List<Command> pipeline() {
    accept("!");
    accept("time");
    List<Command> last = command();
    while (accept("|") || accept("|&")) {
      skipSeparators();
      command();
      last = List.of();
    }
    return last;
  }

  private List<Command> command() {
    List<Command> last = new ArrayList<>();
    if (accept("if")) {
      do {
        condition("then");
        last.addAll(list());
      } while (accept("elif"));
      accept("else");
      last.addAll(list());
      accept("fi");
    } else if (accept("while") || accept("until")) {
      condition("do");
      loopBody();
    } else if (accept("for") || accept("select")) {
      skipPast("do");
      loopBody();
    } else if (accept("case")) {
      skipPast("in");
      skipSeparators();
      while (hasNext() && !accept("esac")) {
        skipPast(")");
        last.addAll(list());
        position += peek().startsWith(";") ? 1 : 0;
        skipSeparators();
      }
    } else if (accept("{")) {
      last.addAll(list());
      accept("}");
    } else if (accept("(")) {
      list();
      accept(")");
    } else if (accept("[[")) {
      skipPast("]]");
    } else {
      simpleCommandOrFunction();
    }
    // Redirections can follow a compound command.
    while (isWord() && !CLOSING.contains(peek())) {
      position++;
    }
    return last;
  }

  private void simpleCommandOrFunction() {
    boolean hasKeyword = accept("function");
    while (isWord() && !(hasKeyword && peek().equals("{"))) {
      position++;
    }
    if ((accept("(") && accept(")")) || hasKeyword) {
      skipSeparators();
      command();
    }
  }

  private void condition(String closing) {
    list();
    accept(closing);
  }

  /** The next iteration overwrites the status of the body. */
  private void loopBody() {
    List<Command> last = list();
    ignored.addAll(last);
    accept("done");
  }

  private void skipSeparators() {
    while (peek().equals("\n") || peek().equals(";")) {
      position++;
    }
  }

  private void skipPast(String text) {
    while (hasNext() && !accept(text)) {
      position++;
    }
  }

  private boolean accept(String text) {
    boolean found = peek().equals(text);
    position += found ? 1 : 0;
    return found;
  }

  private boolean isWord() {
    return hasNext() && !tokens.get(position).isOperator();
  }

  private String peek() {
    return hasNext() ? tokens.get(position).text() : "";
  }

  private boolean hasNext() {
    return position < tokens.size();
  }
}
