package io.effectivelyonce.endtoend.control;

import java.sql.Connection;
import java.sql.SQLException;

/** Variants of {@link ReferenceSink} with one defect each. */
final class BrokenSinks {
    private BrokenSinks() {}

    static ReferenceSink of(Defect defect, Connection business, CrashPoint crashPoint) {
        return switch (defect) {
            case NONE, OFFSET_BEFORE_WRITE -> new ReferenceSink(business, crashPoint);
            case CLAIM_BEFORE_ROWS -> new ClaimBeforeRows(business, crashPoint);
            case CLAIM_AFTER_ROWS -> new ClaimAfterRows(business, crashPoint);
            case CLAIM_OF_REJECTED -> new ClaimOfRejected(business, crashPoint);
            case OUTAGE_IS_POISON -> new OutageIsPoison(business, crashPoint);
            case ERRORS_THAT_CANCEL_OUT -> new ErrorsThatCancelOut(business, crashPoint);
            case DROPS_AN_EVENT -> new DropsAnEvent(business, crashPoint);
        };
    }

    private static final class ClaimBeforeRows extends ReferenceSink {
        ClaimBeforeRows(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        boolean claim(Event event) throws SQLException {
            boolean fresh = super.claim(event);
            business().commit();
            crashPoint().mayStrike(event);
            return fresh;
        }
    }

    private static final class ClaimAfterRows extends ReferenceSink {
        ClaimAfterRows(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        void write(Event event) throws SQLException {
            // the claim has only shown that the event is new; it is written again after the rows
            business().rollback();
            super.write(event);
            business().commit();
            crashPoint().mayStrike(event);
            claim(event);
        }
    }

    private static final class ClaimOfRejected extends ReferenceSink {
        ClaimOfRejected(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        boolean apply(Event event) throws SQLException {
            boolean applied = super.apply(event);
            claim(event);
            business().commit();
            return applied;
        }
    }

    private static final class OutageIsPoison extends ReferenceSink {
        OutageIsPoison(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        boolean apply(Event event) throws SQLException {
            try {
                return super.apply(event);
            } catch (CrashError e) {
                business().rollback();
                return false;
            }
        }
    }

    private static final class DropsAnEvent extends ReferenceSink {
        DropsAnEvent(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        boolean apply(Event event) throws SQLException {
            return "order-2".equals(event.text("orderId")) || super.apply(event);
        }
    }

    private static final class ErrorsThatCancelOut extends ReferenceSink {
        ErrorsThatCancelOut(Connection business, CrashPoint crashPoint) {
            super(business, crashPoint);
        }

        @Override
        void move(String order, String sku, long pieces) throws SQLException {
            long error = order.equals("order-1") ? 1 : order.equals("order-2") ? -1 : 0;
            super.move(order, sku, pieces + error);
        }
    }
}
