package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** The rules of Maven Central, which has no linter that runs without an upload. */
@CiTier
final class MavenCentralTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String VERSION = System.getProperty("agwp.version");
  private static final List<String> PUBLISHED = List.of("agwp-attestation", "agwp-sdk", "agwp-kotlin", "agwp-spring-boot-starter");
  private static final List<String> DEMANDED = List.of("groupId", "artifactId", "version", "name", "description", "url", "licenses/license/name",
      "licenses/license/url", "developers/developer/name", "scm/connection", "scm/url");
  private static final String USER = """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example.user</groupId><artifactId>app</artifactId><version>1</version>
        <repositories>
          <repository><id>bundle</id><url>%1$s</url><releases><checksumPolicy>fail</checksumPolicy></releases></repository>
        </repositories>
        <dependencies>
          <dependency><groupId>dev.agwp</groupId><artifactId>agwp-sdk</artifactId><version>%2$s</version></dependency>
          <dependency><groupId>dev.agwp</groupId><artifactId>agwp-kotlin</artifactId><version>%2$s</version></dependency>
          <dependency><groupId>dev.agwp</groupId><artifactId>agwp-spring-boot-starter</artifactId><version>%2$s</version></dependency>
        </dependencies>
      </project>
      """;

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"spec/attestation/target/agwp-attestation, dev/agwp/attestation/DsseEnvelope.java",
      "sdk-java/target/agwp-sdk, dev/agwp/sdk/model/Job.java",
      "sdk-generated/target/dist/agwp-kotlin, dev/agwp/kotlin/models/Job.kt",
      "sdk-java/spring-boot-starter/target/agwp-spring-boot-starter, dev/agwp/spring/AgwpOutbox.java"})
  void a_jar_comes_with_its_sources_and_a_pom_that_central_takes(String artifact, String source) throws IOException, XPathExpressionException {
    Path pom = ROOT.resolve(artifact + "-" + VERSION + ".pom");

    for (String element : DEMANDED) {
      assertThat(ask(pom, "/project/" + element)).as(element).isNotBlank();
    }
    assertThat(pom).content().doesNotContain("<parent>", "${", "<repositories>", "<profiles>", "<systemPath>");
    assertThat(ask(pom, "//dependency[groupId != 'dev.agwp'][contains(version, 'SNAPSHOT')]")).as("snapshots of other projects").isEmpty();
    assertThat(ask(pom, "//dependency[groupId = 'dev.agwp'][version != '" + VERSION + "']")).as("our modules in another version").isEmpty();
    assertThat(ask(pom, "//dependency[groupId = 'dev.agwp'][not(artifactId = 'agwp-attestation' or artifactId = 'agwp-sdk') or type]"))
        .as("what is not published").isEmpty();
    assertThat(entries(ROOT.resolve(artifact + "-" + VERSION + "-sources.jar"))).contains(source);
  }

  @Thorough
  @Test
  void the_bundle_is_signed_and_is_all_that_a_user_needs_of_ours() throws IOException {
    String gpg = Command.installed("gpg", "gnupg");
    Files.createDirectory(folder.resolve("keys"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try {
      run(gpg, "--batch", "--passphrase", "", "--quick-generate-key", "throw-away", "ed25519", "sign");
      run(ROOT.resolve("sdk-generated/central-bundle").toString(), "throw-away", folder.toString());
      for (String file : demandedFiles()) {
        assertThat(entries(folder.resolve("bundle.zip"))).contains(file, file + ".asc", file + ".md5", file + ".sha1");
        run(gpg, "--verify", "repository/" + file + ".asc");
      }
    } finally {
      run("gpgconf", "--kill", "gpg-agent");
    }

    // With a local repository of its own: one in which our modules were installed would hide what is missing.
    Files.writeString(folder.resolve("pom.xml"), USER.formatted(folder.resolve("repository").toUri(), VERSION));
    String resolved = run("mvn", "--batch-mode", "--no-transfer-progress", "-Dmaven.repo.local=" + folder.resolve("local"),
        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:list");
    assertThat(resolved).contains(PUBLISHED).contains("jackson-databind", "kotlin-stdlib")
        .doesNotContain("[WARNING]", "picocli", "protobuf", "okhttp");
  }

  private static List<String> demandedFiles() {
    List<String> files = new ArrayList<>();
    PUBLISHED.forEach(name -> Stream.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")
        .forEach(end -> files.add("dev/agwp/%1$s/%2$s/%1$s-%2$s%3$s".formatted(name, VERSION, end))));
    return files;
  }

  private String run(String... command) {
    ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile());
    process.environment().put("GNUPGHOME", folder.resolve("keys").toString());
    return Command.run(process).orThrow();
  }

  private static String ask(Path pom, String path) throws IOException, XPathExpressionException {
    String withoutNamespace = Files.readString(pom).replace("xmlns=\"http://maven.apache.org/POM/4.0.0\"", "");
    return XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(withoutNamespace)));
  }

  private static List<String> entries(Path archive) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      return zip.stream().map(ZipEntry::getName).toList();
    }
  }
}
