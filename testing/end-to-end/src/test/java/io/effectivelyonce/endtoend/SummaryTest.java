package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.AuditResult;
import io.effectivelyonce.endtoend.audit.AuditSection;
import io.effectivelyonce.endtoend.audit.Violation;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    private static final AuditReport REPORT = new AuditReport(
            Map.of(
                    AuditSection.EFFECTS,
                    List.of(
                            result(15_000, ViolationKind.LOST, ViolationKind.WRONG),
                            result(2_000, ViolationKind.DOUBLED)),
                    AuditSection.MAILS,
                    List.of(result(2_001, ViolationKind.LOST, ViolationKind.WRONG, ViolationKind.DOUBLED)),
                    AuditSection.DOCUMENTS,
                    List.of(result(50, ViolationKind.STALE_APPLIED)),
                    AuditSection.COPIES,
                    List.of(
                            result(2_000, ViolationKind.LOST, ViolationKind.DOUBLED, ViolationKind.DOUBLED),
                            result(2_000, ViolationKind.LOST, ViolationKind.WRONG))),
            result(2_000, ViolationKind.DOUBLED, ViolationKind.DOUBLED, ViolationKind.DOUBLED),
            Optional.of(result(2_000, ViolationKind.DOUBLED, ViolationKind.DOUBLED)));

    private static AuditResult result(long expected, ViolationKind... kinds) {
        return new AuditResult(
                "somewhere",
                expected,
                expected,
                Arrays.stream(kinds)
                        .map(kind -> new Violation(kind, "somewhere", "order"))
                        .toList());
    }

    @TempDir
    private Path folder;

    @Test
    void itIsWrittenInTheDocumentedFormat() throws IOException {
        Summary summary = new Summary(
                2000,
                2800,
                4,
                6,
                600,
                Summary.Sink.of(REPORT, 5000),
                new Summary.Control(REPORT.doubledByControl()),
                Summary.Mails.of(REPORT),
                Summary.Documents.of(REPORT, 2000),
                Summary.Copies.of(REPORT),
                0,
                120);
        Path file = folder.resolve("demo").resolve("summary.json");

        summary.write(file);

        assertThat(Files.readString(file))
                .isEqualToIgnoringWhitespace(
                        "{\"orders\":2000,\"events\":2800,\"kills\":4,\"offset_resets\":6,\"republished\":600,"
                                + "\"sink\":{\"expected\":17000,\"lost\":2,\"doubled\":1,\"duplicates\":5000},"
                                + "\"control\":{\"doubled\":3},"
                                + "\"mails\":{\"expected\":2001,\"accepted\":2001,\"lost\":2,\"doubled\":1,\"control_doubled\":2},"
                                + "\"documents\":{\"expected\":50,\"wrong\":1,\"stale\":2000},"
                                + "\"copies\":{\"expected\":4000,\"lost\":2,\"doubled\":2,\"wrong\":1},"
                                + "\"dead_lettered\":0,\"seconds\":120}");
    }
}
