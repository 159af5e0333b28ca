package dev.agwp.checks.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports have the shapes that pytest, Surefire, Jest and go-junit-report write. */
final class JunitXmlTest {
  static Stream<Arguments> reports() {
    return Stream.of(
        argumentSet("pytest", """
            <?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests"><testsuite name="pytest" tests="3">
            <testcase classname="tests.test_cart" name="test_total[2]"><failure message="assert 5 == 6&#10; +  where 5 = total()">
            &gt; assert total() == 6</failure></testcase>
            <testcase classname="tests.test_cart" name="test_empty" time="0.000"/>
            <testcase classname="tests.test_cart" name="test_tax"><skipped type="pytest.skip" message="no rates"/></testcase>
            </testsuite></testsuites>""",
            "1 of 3 tests failed, 1 skipped", "tests.test_cart.test_total[2]", "assert 5 == 6\n +  where 5 = total()"),
        argumentSet("Surefire", """
            <testsuite name="shop.CartTest"><properties><property name="java.version" value="17"/></properties>
            <testcase name="flaky" classname="shop.CartTest"><flakyFailure message="once"><stackTrace>x</stackTrace></flakyFailure></testcase>
            <testcase name="total" classname="shop.CartTest"><error type="java.lang.IllegalStateException"><![CDATA[java.lang.IllegalStateException
            \tat shop.Cart.total(Cart.java:9)]]></error><system-out>noise</system-out></testcase>
            </testsuite>""",
            "1 of 2 tests failed, 1 flaky", "shop.CartTest.total", "java.lang.IllegalStateException"),
        argumentSet("Jest", """
            <testsuites name="jest tests"><testsuite name="cart"><testcase classname="cart adds" name="cart adds" time="0.003">
              <failure>Error: \033[2mexpect(received).toBe(expected)\033[22m

            Expected: 6
                at Object.toBe (cart.test.js:4:17)</failure></testcase></testsuite></testsuites>""",
            "1 of 1 test failed", "cart adds", "Error: expect(received).toBe(expected)\nExpected: 6"),
        argumentSet("go-junit-report", """
            <testsuites><testsuite name="example.com/shop"><testcase name="TestTotal/empty" classname="example.com/shop" time="0.000">
              <failure message="Failed"><![CDATA[    cart_test.go:12: got 5, want 6]]></failure></testcase>
              <testcase name="TestTax" classname="example.com/shop"></testcase></testsuite></testsuites>""",
            "1 of 2 tests failed", "example.com/shop.TestTotal/empty", "cart_test.go:12: got 5, want 6"));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void each_failed_test_has_its_name_and_reason(String xml, String headline, String name, String message) throws IOException {
    for (byte[] encoded : List.of(xml.getBytes(UTF_8), ("\uFEFF" + xml).getBytes(UTF_8))) {
      TestSummary summary = TestSummary.of(JunitXml.read(new ByteArrayInputStream(encoded)));

      assertThat(summary.headline()).isEqualTo(headline);
      assertThat(summary.failures()).containsExactly(new TestSummary.Failure(name, message));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1", "windows-1252", "UTF-16"})
  void names_keep_their_letters_in_the_declared_encoding(String encoding) throws IOException {
    String xml = "<?xml version='1.0' encoding='%s'?><testsuite><testcase name='größe'/></testsuite>".formatted(encoding);

    assertThat(JunitXml.read(new ByteArrayInputStream(xml.getBytes(encoding)))).extracting(TestCase::name).containsExactly("größe");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "<testsuite name='cart'><testcase name='a'/><error message='setup failed'/></testsuite>",
      "<testsuites><testsuite name='cart' failures='1'><failure>setup failed</failure><testcase name='a'/></testsuite></testsuites>",
      "<testsuites name='cart'><testsuite><testcase name='a'/></testsuite><error message='setup failed'/></testsuites>"})
  void an_error_outside_the_tests_is_a_failure_of_its_suite(String xml) throws IOException {
    assertThat(summary(xml).failures()).containsExactly(new TestSummary.Failure("cart", "setup failed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"errors", "failures"})
  void a_suite_that_only_counts_its_error_has_failed(String attribute) throws IOException {
    String xml = "<testsuite name='all' %1$s='1'><testsuite name='cart' %1$s='1'><testcase name='a'/></testsuite></testsuite>".formatted(attribute);

    assertThat(summary(xml).failures()).extracting(TestSummary.Failure::name).containsExactly("cart");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<skipped type='todo'/><failure message='\033[31mno\000'/>", "<failure/><skipped/>", "<error/><skipped/><failure/>"})
  void a_skipped_test_has_not_failed(String elements) throws IOException {
    assertThat(summary("<testsuite failures='1'><testcase name='a'>" + elements + "</testcase></testsuite>").headline())
        .isEqualTo("0 tests passed, 1 skipped");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "<testcase name='a'><failure/></testcase><testcase name='a'><error/></testcase><testcase name='b'/><testcase name='a'/>",
      "<testcase name='a'><flakyFailure/></testcase><testcase name='b'/>",
      "<testcase name='a'><flakyError/><flakyError/></testcase><testcase name='b'/>"})
  void a_test_that_passed_after_a_failure_is_flaky(String tests) throws IOException {
    assertThat(summary("<testsuites errors='1'><testsuite failures='2'>" + tests + "</testsuite></testsuites>").headline())
        .isEqualTo("2 tests passed, 1 flaky");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "<testsuite><testcase name='a'/><testcase name='a'><failure/></testcase></testsuite>",
      "<testsuite><testcase name='a'><failure/></testcase><testcase name='a'><skipped/></testcase></testsuite>",
      "<testsuite><testcase name='a'><flakyFailure/><failure/><rerunFailure/></testcase></testsuite>",
      "<testsuite><testcase classname='x' name='a'><failure/></testcase><testcase classname='y' name='a'/></testsuite>",
      "<testsuite><testcase file='x' name='a'><failure/></testcase><testcase file='y' name='a'/></testsuite>",
      "<testsuite name='s'><testcase name='a'><failure/></testcase></testsuite><testsuite name='s'><testcase name='a'/></testsuite>",
      "<testcase name='a'><failure/></testcase><testcase name='a'/>"})
  void only_a_later_pass_of_the_same_test_in_the_same_suite_is_a_retry(String content) throws IOException {
    assertThat(summary("<testsuites>" + content + "</testsuites>").failed()).isOne();
  }

  private static TestSummary summary(String xml) throws IOException {
    return TestSummary.of(JunitXml.read(new ByteArrayInputStream(xml.getBytes(UTF_8))));
  }

  @Test
  void an_external_entity_is_not_read(@TempDir Path directory) throws IOException {
    String xml = "<!DOCTYPE t [<!ENTITY key SYSTEM '%s'>]><testsuite><testcase name='a'><failure>&key;</failure></testcase></testsuite>"
        .formatted(Files.writeString(directory.resolve("key"), "private").toUri());

    assertThatThrownBy(() -> JunitXml.read(new ByteArrayInputStream(xml.getBytes(UTF_8)))).isInstanceOf(IOException.class)
        .hasMessageNotContaining("private");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<coverage/>", "<testsuite><testcase name='a'>", "3 passed"})
  void another_or_a_truncated_file_is_rejected(String content) {
    assertThatThrownBy(() -> JunitXml.read(new ByteArrayInputStream(content.getBytes(UTF_8)))).isInstanceOf(IOException.class);
  }
}
