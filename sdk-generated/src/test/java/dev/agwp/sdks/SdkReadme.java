package dev.agwp.sdks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The instructions in the sections "Install" and "Quickstart" of an SDK's README.
 *
 * @param installScripts the alternative ways to install the SDK, one for each shell block
 * @param mavenDependency the XML to add to a pom, or the empty string
 */
record SdkReadme(List<String> installScripts, String mavenDependency, String program, String programFile, String runCommand, String output) {
  static SdkReadme read(Path file) throws IOException {
    String page = Files.readString(file);
    String install = first("\n## Install\n(.*?)\n## Quickstart\n", page);
    String quickstart = first("\n## Quickstart\n(.*?)\n## ", page);
    return new SdkReadme(all("```sh\n(.*?)```", install), String.join("", all("```xml\n(.*?)```", install)),
        first("```\\w+\n(.*?)```", quickstart), first("\\sas\\s`(.*?)`", quickstart), first("\\srun\\s`(.*?)`", quickstart),
        first("\\sprints\\s`(.*?)`", quickstart));
  }

  private static String first(String regex, String text) {
    return all(regex, text).stream().findFirst().orElseThrow(() -> new AssertionError("the README must match " + regex + " in:\n" + text));
  }

  private static List<String> all(String regex, String text) {
    return Pattern.compile(regex, Pattern.DOTALL).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
