package io.effectivelyonce.site;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import io.effectivelyonce.localstack.ShippedModules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads the code that the pages describe. */
public final class Sources {
    public static final Path ROOT = Path.of(System.getProperty("project.root"));

    private static final List<String> MODULES = Stream.concat(
                    ShippedModules.all().stream(),
                    Stream.of(
                                    "local-stack",
                                    "local-stack/tests",
                                    "benchmarks",
                                    "command",
                                    "compatibility",
                                    "end-to-end",
                                    "manual")
                            .map(module -> "testing/" + module))
            .toList();

    private Sources() {}

    /**
     * The source code of each class in {@code src/main} or {@code src/test} of all modules, by the class's simple name.
     */
    public static Map<String, String> of(String kind) throws IOException {
        Map<String, String> classes = new TreeMap<>();
        for (String module : MODULES) {
            Path folder = ROOT.resolve(module).resolve("src").resolve(kind).resolve("java");
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(each -> each.toString().endsWith(".java"))
                            .toList()) {
                        classes.merge(
                                file.getFileName().toString().replace(".java", ""),
                                Files.readString(file),
                                String::concat);
                    }
                }
            }
        }
        return classes;
    }

    /** Parses these files. */
    static List<CompilationUnitTree> parse(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            List<CompilationUnitTree> units = new ArrayList<>();
            task.parse().forEach(units::add);
            return units;
        }
    }

    public static String page(String name) throws IOException {
        return Files.readString(ROOT.resolve("docs").resolve(name));
    }
}
