package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results of the whole audit.
 *
 * @param sections the results by section
 * @param control the table of the sink without claims; its repeated rows are not errors, but required
 * @param mailControl the same for the e-mails that the demo sends without idempotency keys; empty in a fault run
 */
public record AuditReport(
        Map<AuditSection, List<AuditResult>> sections, AuditResult control, Optional<AuditResult> mailControl) {
    /** The maximum number of violations in the complaints about each table, index or topic. */
    private static final int NAMED = 5;

    /** Keeps a copy. */
    public AuditReport {
        Map<AuditSection, List<AuditResult>> copy = new EnumMap<>(AuditSection.class);
        for (AuditSection section : AuditSection.values()) {
            copy.put(section, List.copyOf(sections.getOrDefault(section, List.of())));
        }
        sections = copy;
    }

    /** Creates a report without a control for e-mails. */
    public AuditReport(Map<AuditSection, List<AuditResult>> sections, AuditResult control) {
        this(sections, control, Optional.empty());
    }

    /** The results of the controls, which must contain repeated rows or e-mails. */
    public List<AuditResult> controls() {
        return Stream.concat(Stream.of(control), mailControl.stream()).toList();
    }

    /** The results of one section. */
    public List<AuditResult> results(AuditSection section) {
        return sections.get(section);
    }

    /** All results except for the controls'. */
    public List<AuditResult> results() {
        return sections.values().stream().flatMap(Collection::stream).toList();
    }

    /** The number of expected facts in a section. */
    public long expected(AuditSection section) {
        return results(section).stream().mapToLong(AuditResult::expected).sum();
    }

    /** The number of facts that were found in a section. */
    public long found(AuditSection section) {
        return results(section).stream().mapToLong(AuditResult::found).sum();
    }

    /** How many violations of this kind a section has. */
    public long count(AuditSection section, ViolationKind kind) {
        return results(section).stream().mapToLong(each -> each.count(kind)).sum();
    }

    /** How many violations of a section are neither {@code LOST} nor {@code DOUBLED}. */
    public long wrong(AuditSection section) {
        return results(section).stream().mapToLong(AuditResult::wrong).sum();
    }

    /** All violations. */
    public List<Violation> violations() {
        return results().stream().flatMap(each -> each.violations().stream()).toList();
    }

    /** The number of violations of each kind, including kinds without violations. */
    public Map<ViolationKind, Long> counts() {
        Map<ViolationKind, Long> counts = new EnumMap<>(ViolationKind.class);
        for (ViolationKind kind : ViolationKind.values()) {
            counts.put(
                    kind, results().stream().mapToLong(each -> each.count(kind)).sum());
        }
        return counts;
    }

    /** How many surplus invoices the sink without claims has written. */
    public long doubledByControl() {
        return control.count(ViolationKind.DOUBLED);
    }

    /** How many e-mails without idempotency keys were accepted again. */
    public long mailsDoubledByControl() {
        return mailControl.map(each -> each.count(ViolationKind.DOUBLED)).orElse(0L);
    }

    /** The faults count as effective if each control has a repeated row or e-mail. */
    public Verdict verdict() {
        if (!violations().isEmpty()) {
            return Verdict.BROKEN;
        }
        return controls().stream().allMatch(each -> each.count(ViolationKind.DOUBLED) > 0)
                ? Verdict.HELD
                : Verdict.INCONCLUSIVE;
    }

    /**
     * Describes the first few violations of each table, index or topic, and counts the others. Also names controls
     * without a repeated row or e-mail. Empty if the verdict is {@link Verdict#HELD}.
     */
    public List<String> complaints() {
        List<String> complaints = new ArrayList<>();
        for (AuditResult result : results()) {
            result.violations().stream().limit(NAMED).map(Violation::toString).forEach(complaints::add);
            if (result.violations().size() > NAMED) {
                complaints.add(result.where() + ": " + (result.violations().size() - NAMED) + " more");
            }
        }
        for (AuditResult each : controls()) {
            if (each.count(ViolationKind.DOUBLED) == 0) {
                complaints.add(each.where() + ": nothing is doubled in the control, so the faults proved nothing");
            }
        }
        return complaints;
    }
}
