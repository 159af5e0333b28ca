package dev.agwp.server;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The packages stand on floors, as the page for newcomers has them, and imports run down. */
final class FloorsTest {
  private static final String BASE = "dev.agwp.server";
  /** What is made of the contract: anybody may use it. */
  private static final Set<String> GENERATED = Set.of("api", "message");
  private static final Pattern FLOOR = Pattern.compile("(?m)^\\| `([\\w.]+)` \\|");
  private static final String TOP = "AgwpServer";

  private static final JavaClasses CLASSES = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages(BASE);

  @Test
  void every_package_has_its_floor() throws IOException {
    Set<String> packages = new TreeSet<>();
    CLASSES.forEach(each -> packages.add(room(each)));
    packages.removeAll(GENERATED);

    assertThat(floors()).containsExactlyInAnyOrderElementsOf(packages).doesNotHaveDuplicates();
  }

  @Test
  void imports_run_down() throws IOException {
    assertThat(thatRunUp(floors())).isEmpty();

    List<String> upsideDown = new ArrayList<>(floors());
    Collections.reverse(upsideDown);
    assertThat(thatRunUp(upsideDown)).isNotEmpty();
  }

  /** From the top down; that of {@link AgwpServer} has no package below the base. */
  private static List<String> floors() throws IOException {
    String table = Files.readString(Path.of("README.md")).split("\\| Package \\|", -1)[1].split("\n\n", -1)[0];
    return FLOOR.matcher(table).results().map(row -> row.group(1)).toList();
  }

  private static List<String> thatRunUp(List<String> floors) {
    List<String> broken = new ArrayList<>();
    for (int i = 1; i < floors.size(); i++) {
      broken.addAll(noClasses().that(areIn(floors.subList(i, i + 1))).should().dependOnClassesThat(areIn(floors.subList(0, i)))
          .evaluate(CLASSES).getFailureReport().getDetails());
    }
    return broken;
  }

  private static DescribedPredicate<JavaClass> areIn(List<String> rooms) {
    return describe("are in " + String.join(", ", rooms), each -> rooms.contains(room(each)));
  }

  private static String room(JavaClass each) {
    String name = each.getPackageName();
    return name.equals(BASE) ? TOP : name.startsWith(BASE + ".") ? name.substring(BASE.length() + 1) : "";
  }
}
