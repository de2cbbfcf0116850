package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreeScanner;
import io.effectivelyonce.localstack.ShippedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker's locale, such as fa_IR, can have its own digits, which neither a server nor a parser understands. */
class NumberFormatsTest {
    /** A pattern of LIKE such as '%default%' is no format. */
    private static final Pattern LOCALIZED = Pattern.compile("%(?!(?<='%)[a-z]{2})(\\d+\\$|<)?[-+,(#\\d.]*[dfeg]");

    @Test
    void formatsNumbersOnlyWithRootLocale() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String module : ShippedModules.all()) {
            try (Stream<Path> all = Files.walk(Sources.ROOT.resolve(module).resolve("src/main/java"))) {
                all.filter(file -> file.toString().endsWith(".java")).forEach(files::add);
            }
        }
        assertThat(localizedFormats(files))
                .as("write %%s, or put the text itself into String.format(Locale.ROOT, ...)")
                .isEmpty();
    }

    @Test
    void findsPlantedFormats(@TempDir Path folder) throws IOException {
        Path planted = Files.writeString(folder.resolve("Planted.java"), """
                class Planted {
                    String constant = "interval '%2$d' second";
                    String formatted = "%dms".formatted(1);
                    String withoutLocale = String.format("%.2f", 1.0);
                    String withLocale = String.format(Locale.ROOT, "%04d", 1);
                    String others = "%s like '%default%' or 100% free";
                }""");
        assertThat(localizedFormats(List.of(planted)))
                .containsExactly("Planted.java: interval '%2$d' second", "Planted.java: %dms", "Planted.java: %.2f");
    }

    private static List<String> localizedFormats(List<Path> files) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            if (LOCALIZED.matcher(Files.readString(file)).find()) {
                CompilationUnitTree unit = Sources.parse(List.of(file)).get(0);
                new FormatScanner(file, found).scan(unit, null);
            }
        }
        return found;
    }

    private static final class FormatScanner extends TreeScanner<Void, Void> {
        private final Path file;
        private final List<String> found;

        FormatScanner(Path file, List<String> found) {
            this.file = file;
            this.found = found;
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            boolean hasLocale = call.getArguments().size() > 1
                    && call.getArguments().get(0).toString().equals("Locale.ROOT");
            return hasLocale
                    ? scan(call.getArguments().subList(2, call.getArguments().size()), null)
                    : super.visitMethodInvocation(call, null);
        }

        @Override
        public Void visitLiteral(LiteralTree literal, Void unused) {
            if (literal.getValue() instanceof String text
                    && LOCALIZED.matcher(text).find()) {
                found.add(file.getFileName() + ": " + text);
            }
            return null;
        }
    }
}
