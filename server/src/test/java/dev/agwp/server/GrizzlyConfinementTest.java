package dev.agwp.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** An upgrade of Grizzly affects one package. */
final class GrizzlyConfinementTest {
  @Test
  void only_the_grizzly_package_depends_on_grizzly() {
    noClasses().that().resideOutsideOfPackage("dev.agwp.server.http.grizzly")
        .should().dependOnClassesThat().resideInAnyPackage("org.glassfish.grizzly..", "org.glassfish.jersey.grizzly2..")
        .check(new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.agwp.server"));
  }
}
