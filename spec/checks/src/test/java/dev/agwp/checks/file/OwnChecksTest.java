package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.text.InvalidInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the scripts, ~ stands for a line break. */
final class OwnChecksTest {
  private static final GitCommit COMMIT = new GitCommit("a".repeat(40));

  @ParameterizedTest
  @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
      ! grep a f~echo next => ! grep a f
      cd app && make~make test => cd app && make
      a && b; c => a && b
      grep "x" f && echo 'y' # or || this~c => grep "x" f && echo 'y'
      test -f out && ./out~c => test -f out && ./out
      [[ -f a || -f b ]] && c~d => [[ -f a || -f b ]] && c
      a &&~  b 2>&1 | c~d => a && b 2>&1 | c
      a \\~  && b~d => a && b
      a || b && c~d => a || b && c
      a || ! b~d => a || ! b
      !(a)~b => !(a)
      for f in *; do ! grep a $f; done => ! grep a $f
      while read -r f; do~  a && b~done < list => a && b
      if a; then~  b && c~fi~d => b && c
      case $x in~  a|b) c && d ;;~  *) e ;;~esac~f => c && d
      f() {~  a && b~  c~}~f => a && b
      (a && b; c) => a && b
      { a && b; }~c => a && b
      cat <<-'EOF' > f~  it's~EOF~a && b~c => a && b
      echo $((1 << 2)) $# ${#x} "$(echo ")")" <<< x~a && b~c => a && b
      """)
  void a_failure_that_bash_would_ignore_is_rejected(String script, String command) {
    ChecksFile file = parse(script);

    assertThatThrownBy(() -> OwnChecks.validate(file, COMMIT)).isInstanceOf(InvalidInputException.class).hasMessageStartingWith("checks.yaml:3: ")
        .hasMessageContaining(command + " || exit 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo first~! grep a f~# The end.~", "a~b && c;", "! grep a f || exit 1~b", "a && b ||~  exit 1~c", "a && b || true~c",
      "if a &&~  ! b~then~  c~fi~d", "while ! a && b; do c; done~d", "if a; then~  b && c~elif ! d; then~  ! e~else~  f && g~fi",
      "case $x in~  (a) b && c ;;~  *) ! d~esac", "(cd app && make)~b", "f() { a && b; }~function g {~  ! c~}~f", "{ a && b; } || exit 1~c",
      "x=$(cd a && pwd)~y=`a && b`~c", "echo 'a && b' \"c~! d\" \\&\\& $'\\' && '~e", "cat > f <<EOF~a && b~! c~EOF~d", "[[ a && ! b ]]~((a && b))~c",
      "find . \\~  ! -name a~b", "grep a f && exit 1~b", "for f in *; do~  [ -d $f ] && continue~  a && { echo bad; exit 1; }~done",
      "a && b~status=$?~exit $status", "a && b &~wait $!", "x=(a~  ! b)~diff <(a && b) c~d", "echo 'unterminated && a~b", "fi ) done }~a"})
  void a_script_that_hides_no_failure_is_accepted(String script) {
    assertThatCode(() -> OwnChecks.validate(parse(script), COMMIT)).doesNotThrowAnyException();
  }

  @Test
  void the_error_names_the_check_and_the_line_of_the_script() {
    assertThatThrownBy(() -> OwnChecks.validate(parse("a~~! b~c"), COMMIT)).hasMessageContaining("line 3 of the script of check unit");
  }

  @Test
  void the_scripts_of_a_service_must_not_hide_a_failure_either() {
    ChecksFile file = ChecksFile.parse("checks: {unit: {run: x, services: {db: {run: x, ready: a && b; c}}}}".getBytes(UTF_8), "checks.yaml");

    assertThatThrownBy(() -> OwnChecks.validate(file, COMMIT)).hasMessageContaining("line 1 of ready of service db of check unit");
  }

  private static ChecksFile parse(String script) {
    String yaml = "checks:\n  unit:\n    run: |\n      " + script.replace("~", "\n      ") + "\n    checkout: [no-submodules, no-lfs]\n";
    return ChecksFile.parse(yaml.getBytes(UTF_8), "checks.yaml");
  }
}
