package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the links of the manual and of the samples' README in each archive work without other files. */
class ArchivedGuideIT {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]+)[^)]*\\)");

    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.ArchivesIT#plugins")
    void everyLinkLeadsToAFileOfTheArchiveOrToTheRepository(Archive archive) throws IOException {
        Map<String, byte[]> files = archive.files();
        List<String> followed = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            // The libraries' notices are shipped as their authors wrote them.
            boolean isOurs = !file.getKey().contains("/doc/licences/");
            if (isOurs && file.getKey().endsWith(".md")) {
                String page = new String(file.getValue(), StandardCharsets.UTF_8);
                for (MatchResult link : LINK.matcher(page).results().toList()) {
                    String target = link.group(1);
                    if (!target.startsWith("https://")) {
                        String path = Path.of(file.getKey())
                                .resolveSibling(target)
                                .normalize()
                                .toString();
                        followed.add(path);
                        if (files.keySet().stream()
                                .noneMatch(name -> name.equals(path) || name.startsWith(path + "/"))) {
                            broken.add(file.getKey() + ": " + target);
                        }
                    }
                }
            }
        }

        assertThat(followed).anyMatch(path -> path.contains("/etc/")).hasSizeGreaterThan(100);
        assertThat(followed)
                .anyMatch(path -> path.endsWith("/etc/tables/postgresql"))
                .anyMatch(path -> path.endsWith("/etc/sink-naive.json"));
        assertThat(broken).isEmpty();
    }
}
