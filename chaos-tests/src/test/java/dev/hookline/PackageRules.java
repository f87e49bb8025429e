package dev.hookline;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks which packages the main code uses. Packages are named without {@code dev.hookline}. */
public final class PackageRules {
  /** The packages of {@code common} and {@code providers} that need no server. */
  public static final String BASE = "config model contract provider secrets";

  /** What the command, the worker and the console all have on their class path. */
  public static final String LIBRARIES =
      BASE
          + " clients outbox schema tables task watermark application panels reconciler status alerts audit maintenance";

  private static final Pattern TESTS = Pattern.compile(".*(/test-classes/|-tests[.]jar).*");

  private PackageRules() {}

  /** Reads the main classes from the class path. */
  public static JavaClasses read() {
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .withImportOption(location -> !location.matches(TESTS))
        .importPackages("dev.hookline");
  }

  /**
   * Asserts that a package, with its subpackages, uses no package of Hookline but itself and the
   * allowed ones, which are separated by spaces.
   */
  public static void assertUsesOnly(JavaClasses classes, String name, String allowed) {
    String[] patterns =
        Stream.of((name + " " + allowed).split(" "))
            .map(one -> "dev.hookline." + one + "..")
            .toArray(String[]::new);
    noClasses()
        .that()
        .resideInAPackage(patterns[0])
        .should()
        .dependOnClassesThat(
            resideInAPackage("dev.hookline..").and(resideOutsideOfPackages(patterns)))
        .check(classes);
  }
}
