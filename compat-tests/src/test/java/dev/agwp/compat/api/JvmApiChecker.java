package dev.agwp.compat.api;

import dev.agwp.compat.Release;
import dev.agwp.compat.ReleasedSdks;
import dev.agwp.compat.Releases;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares jars with japicmp. A change counts if it breaks binary or source compatibility. */
final class JvmApiChecker implements ApiChecker {
  /** The packages of users. The commands in {@code worker} are not a library, and {@code internal.stock} is not promised. */
  private static final Pattern PUBLIC_API = Pattern.compile("dev\\.agwp\\.(attestation|kotlin|sdk)\\.(?!worker\\.|internal\\.stock\\.).*");
  /** Classes that the Kotlin compiler generates, and findings that japicmp also reports for the superclass. */
  private static final Pattern IGNORED = Pattern.compile(".*\\$\\$inlined\\$.*|.*Client METHOD_REMOVED_IN_SUPERCLASS");

  private final String language;

  JvmApiChecker(String language) {
    this.language = language;
  }

  @Override
  public String language() {
    return language;
  }

  @Override
  public List<String> breakingChanges() {
    Release release = Release.of(Releases.newest());
    if (language.equals("kotlin")) {
      ReleasedSdks.of(language);
    }
    List<JApiClass> classes = compare(jars(release.folder(), release.version()), jars(Path.of(".."), System.getProperty("agwp.version")));

    List<JApiClass> compared = classes.stream().filter(JvmApiChecker::wasPublicApi).toList();
    if (compared.isEmpty()) {
      throw new IllegalStateException("the " + language + " SDK of " + release.version() + " has no public class");
    }
    return compared.stream().flatMap(type -> breakingChanges(type).stream()).filter(IGNORED.asMatchPredicate().negate()).toList();
  }

  static List<JApiClass> compare(List<JApiCmpArchive> before, List<JApiCmpArchive> after) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    return new JarArchiveComparator(options).compare(before, after);
  }

  private List<JApiCmpArchive> jars(Path root, String version) {
    String attestation = version.startsWith("1.") ? "spec/target/agwp-spec" : "spec/attestation/target/agwp-attestation";
    Stream<String> names = language.equals("kotlin")
        ? Stream.of("sdk-generated/target/dist/agwp-kotlin")
        : Stream.of("sdk-java/target/agwp-sdk", attestation);
    return names.map(name -> new JApiCmpArchive(root.resolve(name + "-" + version + ".jar").toFile(), version)).toList();
  }

  private static boolean wasPublicApi(JApiClass type) {
    return PUBLIC_API.matcher(type.getFullyQualifiedName()).matches()
        && type.getAccessModifier().getOldModifier().filter(access -> access.getLevel() >= AccessModifier.PROTECTED.getLevel()).isPresent();
  }

  /** japicmp also compares a method that was private and has become public. */
  private static boolean wasHidden(JApiBehavior behavior) {
    return behavior.getAccessModifier().getOldModifier().filter(access -> access.getLevel() < AccessModifier.PROTECTED.getLevel()).isPresent();
  }

  List<String> breakingChanges(JApiClass type) {
    String name = type.getFullyQualifiedName();
    List<String> changes = new ArrayList<>(describe(name, type));
    if (type.getNewClass().isEmpty()) {
      return changes;
    }
    changes.addAll(describe(name, type.getSuperclass()));
    type.getInterfaces().forEach(implemented -> changes.addAll(describe(name + " implements " + implemented.getFullyQualifiedName(), implemented)));
    type.getFields().forEach(field -> changes.addAll(describe(name + "." + field.getName(), field)));
    // Kotlin's synthetic constructor for default arguments changes with each new field, and no source code can name it.
    type.getConstructors().stream().filter(constructor -> !parameters(constructor).endsWith("DefaultConstructorMarker)"))
        .filter(constructor -> !wasHidden(constructor) && !hasGainedParameters(constructor, type.getConstructors()))
        .forEach(constructor -> changes.addAll(describe("new " + name + parameters(constructor), constructor)));
    type.getMethods().stream().filter(method -> !wasHidden(method) && !hasGainedParameters(method, type.getMethods())).forEach(method -> {
      String signature = name + "." + method.getName() + parameters(method);
      changes.addAll(describe(signature, method));
      changes.addAll(describe(signature + " result", method.getReturnType()));
      method.getParameters().forEach(parameter -> changes.addAll(describe(signature + " parameter", parameter)));
    });
    return changes;
  }

  /**
   * Whether a removed Kotlin signature is the start of a current one. A new field or parameter has a default, so source code still compiles; the
   * contract check rejects one that is required.
   */
  private boolean hasGainedParameters(JApiBehavior old, List<? extends JApiBehavior> members) {
    return language.equals("kotlin") && old.getChangeStatus() == JApiChangeStatus.REMOVED
        && members.stream().filter(member -> member.getChangeStatus() != JApiChangeStatus.REMOVED && member.getName().equals(old.getName()))
            .anyMatch(member -> declaredParameters(member).size() > declaredParameters(old).size()
                && Collections.indexOfSubList(declaredParameters(member), declaredParameters(old)) == 0);
  }

  /** The parameter types, without the one that the compiler adds to a suspending function. */
  private static List<String> declaredParameters(JApiBehavior behavior) {
    return behavior.getParameters().stream().map(JApiParameter::getType).filter(type -> !type.equals("kotlin.coroutines.Continuation")).toList();
  }

  private static List<String> describe(String name, JApiCompatibility element) {
    return element.getCompatibilityChanges().stream().filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> name + " " + change.getType()).toList();
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream().map(JApiParameter::getType).map(type -> type.substring(type.lastIndexOf('.') + 1))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
