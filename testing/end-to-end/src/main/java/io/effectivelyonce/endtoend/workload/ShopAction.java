package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.endtoend.environment.Topic;

/** An action of the shop, which is one transaction, and its event. */
public sealed interface ShopAction {
    /** The topic of the event. */
    Topic topic();

    /** The event's type. */
    String type();

    /** The id of the order or product. */
    String aggregateId();

    /** The version, which increases with every event of an aggregate, except for some withdrawals. */
    long version();

    /** An order is placed and paid. */
    record Pay(Order order) implements ShopAction {
        @Override
        public Topic topic() {
            return Topic.ORDERS;
        }

        @Override
        public String type() {
            return "OrderPaid";
        }

        @Override
        public String aggregateId() {
            return order.id();
        }

        @Override
        public long version() {
            return 1;
        }
    }

    /** A paid order is cancelled. */
    record Cancel(Order order) implements ShopAction {
        @Override
        public Topic topic() {
            return Topic.ORDERS;
        }

        @Override
        public String type() {
            return "OrderCancelled";
        }

        @Override
        public String aggregateId() {
            return order.id();
        }

        @Override
        public long version() {
            return 2;
        }
    }

    /**
     * A product is removed from the shop. The event may have the version of the last change. Later versions are higher,
     * so that the product can be added again.
     */
    record Withdraw(String sku, long version) implements ShopAction {
        @Override
        public Topic topic() {
            return Topic.PRODUCTS;
        }

        @Override
        public String type() {
            return "ProductWithdrawn";
        }

        @Override
        public String aggregateId() {
            return sku;
        }
    }

    /** A product is added or changes. */
    record Change(Product product) implements ShopAction {
        @Override
        public Topic topic() {
            return Topic.PRODUCTS;
        }

        @Override
        public String type() {
            return "ProductChanged";
        }

        @Override
        public String aggregateId() {
            return product.sku();
        }

        @Override
        public long version() {
            return product.version();
        }
    }
}
