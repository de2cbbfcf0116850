package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.audit.InventoryAudit.Stock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InventoryAuditTest {
    private static Violation violation(ViolationKind kind, String what) {
        return new Violation(kind, InventoryAudit.WHERE, what);
    }

    @Test
    void aMissingMovementIsLostAndASurplusOneDoubled() {
        AuditResult result = InventoryAudit.compare(
                Map.of("lamp", new Stock(4, 2), "bulb", new Stock(3, 1)),
                Map.of("lamp", new Stock(2, 1), "bulb", new Stock(9, 3)));
        assertThat(result.violations())
                .containsExactly(
                        violation(ViolationKind.DOUBLED, "bulb"),
                        violation(ViolationKind.DOUBLED, "bulb"),
                        violation(ViolationKind.LOST, "lamp"));
        assertThat(result.expected()).isEqualTo(3);
        assertThat(result.found()).isEqualTo(4);
    }

    @Test
    void detectsDoubleReservationWithRightSum() {
        assertThat(InventoryAudit.compare(Map.of("lamp", new Stock(0, 2)), Map.of("lamp", new Stock(0, 4)))
                        .count(ViolationKind.DOUBLED))
                .isEqualTo(2);
    }

    @Test
    void aWrongSumWithTheRightMovementsIsWrong() {
        assertThat(InventoryAudit.compare(Map.of("lamp", new Stock(4, 2)), Map.of("lamp", new Stock(5, 2)))
                        .violations())
                .containsExactly(violation(ViolationKind.WRONG, "lamp: must be 4 reserved, is 5"));
    }

    @Test
    void aProductThatWasNeverMovedMustNotBeInTheInventory() {
        assertThat(InventoryAudit.compare(Map.of(), Map.of("lamp", new Stock(1, 1)))
                        .violations())
                .containsExactly(violation(ViolationKind.DOUBLED, "lamp"));
    }
}
