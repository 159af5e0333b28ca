package dev.agwp.checks.file;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a bash script into words and control operators. It omits comments and here-documents, and a substitution is part of its word. */
final class ShellTokens {
  private static final Pattern BLANK = Pattern.compile("[ \\t]+|\\\\\\n|#[^\\n]*");
  private static final Pattern OPERATOR = Pattern.compile("&&|\\|\\||;;&|;;|;&|\\|&|&(?!>)|[;|()\\n]");
  private static final Pattern REDIRECTION = Pattern.compile("<<<|[<>]&|&>|>\\|");
  private static final Pattern HERE_DOCUMENT = Pattern.compile("<<(-?)[ \\t]*((?:'[^']*'|\"[^\"]*\"|[^\\s;&|()<>])++)");
  /** The start of a substitution, an array or an extended pattern. */
  private static final Pattern NESTED = Pattern.compile("[$<>=@?*+]\\(");

  private final String script;
  /** For each here-document that starts after the current line, the pattern of its last line. */
  private final List<Pattern> hereDocuments = new ArrayList<>();
  private int position;

  /** A word or an operator, and its offsets in the script. */
  record Token(String text, boolean isOperator, int start, int end) {}

  private ShellTokens(String script) {
    this.script = script;
  }

  /** Returns the tokens. A syntax error is left for bash to report. */
  static List<Token> of(String script) {
    return new ShellTokens(script).read(false);
  }

  /** Reads to the end of the script or, if nested, to the closing parenthesis. */
  private List<Token> read(boolean nested) {
    List<Token> tokens = new ArrayList<>();
    int depth = 0;
    while (position < script.length() && !(nested && depth < 0)) {
      int start = position;
      if (skip(BLANK)) {
        continue;
      }
      boolean isOperator = !script.startsWith("((", start) && skip(OPERATOR);
      if (!isOperator) {
        skipWord();
      }
      String text = script.substring(start, position);
      tokens.add(new Token(text, isOperator, start, position));
      if (text.equals("\n")) {
        skipHereDocuments();
      } else if (text.equals("(")) {
        depth++;
      } else if (text.equals(")")) {
        depth--;
      }
    }
    return tokens;
  }

  private void skipWord() {
    if (script.startsWith("((", position)) {
      skipArithmetic();
    }
    while (position < script.length()) {
      Matcher hereDocument = matcher(HERE_DOCUMENT);
      if (hereDocument.lookingAt()) {
        String delimiter = Pattern.quote(hereDocument.group(2).replaceAll("['\"\\\\]", ""));
        hereDocuments.add(Pattern.compile("(?m)^" + (hereDocument.group(1).isEmpty() ? "" : "\\t*") + delimiter + "$"));
        position = hereDocument.end();
      } else if (skip("$'")) {
        skipTo('\'', false);
      } else if (skip("'")) {
        int end = script.indexOf('\'', position);
        position = end < 0 ? script.length() : end + 1;
      } else if (skip("\"")) {
        skipTo('"', true);
      } else if (!skip(REDIRECTION) && !skipExpansion()) {
        if (skip(NESTED)) {
          read(true);
        } else if (" \t\n;&|()".indexOf(script.charAt(position)) >= 0) {
          return;
        } else {
          skipCharacter();
        }
      }
    }
  }

  private boolean skipExpansion() {
    if (script.startsWith("$((", position)) {
      position++;
      skipArithmetic();
    } else if (skip("$(")) {
      read(true);
    } else if (skip("${")) {
      skipTo('}', true);
    } else if (skip("`")) {
      skipTo('`', false);
    } else {
      return false;
    }
    return true;
  }

  private void skipArithmetic() {
    int depth = 0;
    do {
      char next = script.charAt(position++);
      depth += next == '(' ? 1 : next == ')' ? -1 : 0;
    } while (depth > 0 && position < script.length());
  }

  private void skipTo(char closing, boolean hasExpansions) {
    while (position < script.length() && !skip(String.valueOf(closing))) {
      if (!(hasExpansions && skipExpansion())) {
        skipCharacter();
      }
    }
  }

  private void skipCharacter() {
    position = Math.min(script.length(), position + (script.charAt(position) == '\\' ? 2 : 1));
  }

  private void skipHereDocuments() {
    for (Pattern lastLine : hereDocuments) {
      Matcher end = matcher(lastLine);
      position = end.find() ? end.end() : script.length();
    }
    hereDocuments.clear();
  }

  private boolean skip(String text) {
    boolean found = script.startsWith(text, position);
    position += found ? text.length() : 0;
    return found;
  }

  private boolean skip(Pattern pattern) {
    Matcher matcher = matcher(pattern);
    boolean found = matcher.lookingAt();
    position = found ? matcher.end() : position;
    return found;
  }

  private Matcher matcher(Pattern pattern) {
    return pattern.matcher(script).region(position, script.length());
  }
}
