package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the packages of the published modules only have the dependencies in package-dependencies.properties. */
class PackageDependenciesTest {
    private static final List<String> MODULES = List.of(
            "common/core",
            "common/sink",
            "common/http",
            "common/database",
            "dedupe-jdbc-sink",
            "es-versioned-sink",
            "idempotent-http-sink",
            "outbox-smt");
    private static final String TABLE = "package-dependencies.properties";
    private static final int MOST_CLASSES = 30;

    /** The package and the class in a qualified name. The class is a star if the whole package is imported. */
    private static final Pattern QUALIFIED = Pattern.compile("io\\.effectivelyonce\\.([a-z.]+)\\.([A-Z]\\w*|\\*).*");

    private record Use(String user, String from, String to, String type) {
        @Override
        public String toString() {
            return from + "." + user + " uses " + to + "." + type;
        }
    }

    private static final Map<String, Set<String>> ALLOWED = new TreeMap<>();
    private static final Map<String, Integer> CLASSES = new TreeMap<>();
    private static final List<Use> IMPORTS = new ArrayList<>();
    private static final List<Use> WITHOUT_IMPORT = new ArrayList<>();

    @BeforeAll
    static void readTableAndSources() throws IOException {
        Properties table = new Properties();
        try (InputStream file = PackageDependenciesTest.class.getResourceAsStream("/" + TABLE)) {
            table.load(file);
        }
        table.stringPropertyNames()
                .forEach(name ->
                        ALLOWED.put(name, Set.of(table.getProperty(name).trim().split("\\s+"))));
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Sources.ROOT.resolve(module).resolve("src/main/java"))) {
                Sources.parse(files.filter(file -> file.toString().endsWith(".java"))
                                .toList())
                        .forEach(unit -> unit.accept(new Uses(unit), null));
            }
        }
    }

    /** Collects what one source file uses. */
    private static final class Uses extends TreeScanner<Void, Void> {
        private final String user;
        private final String from;

        Uses(CompilationUnitTree unit) {
            this.user = Path.of(unit.getSourceFile().getName())
                    .getFileName()
                    .toString()
                    .replace(".java", "");
            this.from = unit.getPackageName().toString().replace("io.effectivelyonce.", "");
            CLASSES.merge(from, unit.getTypeDecls().size(), Integer::sum);
        }

        @Override
        public Void visitImport(ImportTree imported, Void none) {
            add(IMPORTS, imported.getQualifiedIdentifier().toString());
            return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree select, Void none) {
            return add(WITHOUT_IMPORT, select.toString()) ? null : super.visitMemberSelect(select, null);
        }

        private boolean add(List<Use> uses, String name) {
            Matcher qualified = QUALIFIED.matcher(name);
            return qualified.matches() && uses.add(new Use(user, from, qualified.group(1), qualified.group(2)));
        }
    }

    @Test
    void aPackageUsesOnlyWhatTheTableAllows() {
        assertThat(IMPORTS).hasSizeGreaterThan(100);
        assertThat(IMPORTS.stream()
                        .filter(PackageDependenciesTest::isInOneModule)
                        .filter(use -> !isAllowed(use)))
                .as(
                        "dependencies that %s doesn't allow: move the class or the code to the package that it belongs to",
                        TABLE)
                .isEmpty();
    }

    @Test
    void noClassIsUsedWithoutAnImport() {
        assertThat(WITHOUT_IMPORT)
                .as("classes that are named with their package in the code: import them")
                .isEmpty();
    }

    @Test
    void theTableListsThePackagesThatExist() {
        assertThat(ALLOWED.keySet()).as("packages in %s", TABLE).isEqualTo(CLASSES.keySet());
    }

    @Test
    void noPackageHasTooManyClasses() {
        assertThat(CLASSES)
                .as("classes per package, at most %d: split the package by subject", MOST_CLASSES)
                .allSatisfy((name, classes) -> assertThat(classes).as(name).isLessThanOrEqualTo(MOST_CLASSES));
    }

    private static boolean isInOneModule(Use use) {
        return rootOf(use.from()).equals(rootOf(use.to()));
    }

    private static String rootOf(String name) {
        return name.replaceFirst("\\..*", "");
    }

    private static boolean isAllowed(Use use) {
        Set<String> allowed = ALLOWED.getOrDefault(use.from(), Set.of());
        return use.from().equals(use.to())
                || allowed.contains(use.to())
                || allowed.contains(use.to() + "." + use.type());
    }
}
