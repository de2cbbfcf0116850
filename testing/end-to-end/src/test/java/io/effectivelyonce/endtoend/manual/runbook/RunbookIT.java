package io.effectivelyonce.endtoend.manual.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.EventHeaders;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.support.RawTopic;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages about connectors, topics and indices. */
class RunbookIT extends Runbook {

    RunbookIT(Pipeline pipeline) {
        super(pipeline);
    }

    @Test
    void aReplayFromTheBeginningHasNoEffect() throws Exception {
        int before = orders;

        follow("Replay a topic");

        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");
        assertEventsWereRepeated("sink-business", before);
    }

    @Test
    @Tag("slow")
    void readingOnePartitionAgainHasNoEffect() throws Exception {
        long before = new RawTopic(pipeline.stack().kafka().bootstrapServers(), Topic.ORDERS.title())
                .records().stream()
                        .filter(record -> record.partition() == 0
                                && new String(record.key(), StandardCharsets.UTF_8).startsWith(prefix))
                        .count();

        follow("Set the offset of one partition");

        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");
        assertEventsWereRepeated("sink-business", before);
    }

    @Test
    @Tag("slow")
    void aRenamedConnectorKeepsItsConsumerAndItsOffsets() throws Exception {
        awaitEnd("sink-business", Topic.ORDERS);

        follow("Rename a connector");

        // a worker lists changes a moment later
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(pipeline.rest().connectors())
                        .contains("sink-orders")
                        .doesNotContain("sink-business"));
        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-orders");
        assertThat(pipeline.rest().config("sink-orders").path("dedupe.consumer").asText())
                .isEqualTo("business");
        assertThat(pipeline.stack()
                        .connect()
                        .metrics()
                        .sum("kafka.connect:type=plugins,connector=sink-orders,outcome=duplicate,*", "records-total"))
                .isZero();

        // The other tests use the old name again, and an edit would stop that sink as a copy of sink-orders.
        pipeline.rest().delete("sink-orders");
        pipeline.business().run("delete from processed_offsets where topic like '% (options)'");
    }

    @Test
    void aBlockWhosePreconditionFailsStopsBeforeItChangesAnything() throws Exception {
        Map<String, String> idle = checkout.config(Connector.SINK_BUSINESS);
        idle.put("topics", prefix + "idle");
        pipeline.rest().put("sink-orders", idle);
        assertStops("Rename a connector", 0, "already exists");

        Map<String, String> applying = checkout.config(Connector.SINK_BUSINESS);
        applying.put("behavior.on.too.old", "apply");
        pipeline.rest().put("sink-business", applying);
        for (String page :
                List.of("Replay a topic", "Set the offset of one partition", "Redrive with a second connector")) {
            assertStops(page, 0, "behavior.on.too.old is apply");
        }
        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");

        pipeline.rest().delete("sink-business");
        for (String page : List.of(
                "Replay a topic",
                "Set the offset of one partition",
                "Redrive with a second connector",
                "Rename a connector")) {
            assertStops(page, 0, " failed: ");
        }
        assertThat(pipeline.rest().connectors()).doesNotContain("sink-business", "redrive-business");
    }

    @Test
    @Tag("slow")
    void rebuildsSecondConsumerAlone() throws Exception {
        pipeline.business()
                .run(
                        "drop table if exists customers; create table customers (customer text primary key, orders bigint not null)");

        Map<String, String> customers = copyWithoutStatements("sink-customers");
        customers.putAll(
                Map.of(
                        "dedupe.consumer", "customers",
                        "errors.deadletterqueue.topic.name", "dead-letters.customers",
                        "statements", "count",
                        "statements.count.when.in", "OrderPaid",
                        "statements.count.sql",
                                "insert into customers values (:customer, 1) on conflict (customer) do update set orders = customers.orders + 1"));
        pipeline.rest().put("sink-customers", customers);

        placeOrders(2);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(number("select orders from customers where customer = '" + prefix + "ann'"))
                                .isEqualTo(orders));

        pipeline.business().run("update customers set orders = -1");
        pipeline.rest().stop("sink-customers");
        pipeline.rest().resetOffsets("sink-customers");
        pipeline.business().run("truncate customers");
        customers.put("dedupe.consumer", "customers-2");
        pipeline.rest().put("sink-customers", customers);
        pipeline.rest().resume("sink-customers");

        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-customers");
        assertThat(number("select orders from customers where customer = '" + prefix + "ann'"))
                .isEqualTo(orders);
    }

    @Test
    void aRejectedEventIsAppliedAfterTheRepairWithItsOriginalId() throws Exception {
        pipeline.business().run("alter table invoices add constraint repaired_later check (amount_cents <> 7777)");
        String id = pay("7777", 7777);
        new RawTopic(pipeline.stack().kafka().bootstrapServers(), "dead-letters.business")
                .records(letters -> letters.stream()
                        .anyMatch(letter -> EventHeaders.eventId(letter).equals(id)));
        assertThat(number("select count(*) from processed_events where event_id = '" + id + "'"))
                .isZero();
        pipeline.business().run("alter table invoices drop constraint repaired_later");

        follow("Redrive with a second connector");

        awaitInvoices(orders);
        assertThat(number("select count(*) from processed_events where consumer = 'business' and event_id = '" + id
                        + "'"))
                .isEqualTo(1);
        follow("Replay a topic");
        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");
    }

    @Test
    @Tag("slow")
    void aTopicGetsMorePartitionsWithoutLostOrRepeatedEffects() throws Exception {
        pipeline.rest().stop("source-outbox");
        awaitEnd("sink-business", Topic.ORDERS);
        pipeline.rest().stop("sink-business");
        try (Admin admin = pipeline.stack().kafka().admin()) {
            admin.createPartitions(Map.of(Topic.ORDERS.title(), NewPartitions.increaseTo(8)))
                    .all()
                    .get();
        }
        pipeline.rest().resume("sink-business");
        pipeline.rest().resume("source-outbox");

        pipeline.rest().awaitRunning("source-outbox", LIMIT);
        assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");
        try (Admin admin = pipeline.stack().kafka().admin()) {
            assertThat(admin.describeTopics(List.of(Topic.ORDERS.title()))
                            .allTopicNames()
                            .get()
                            .get(Topic.ORDERS.title())
                            .partitions())
                    .hasSize(8);
        }
    }

    @Test
    @Tag("slow")
    void aSingleTaskMayBeAStaticMember() throws Exception {
        changeSink(Map.of("tasks.max", "1", "consumer.override.group.instance.id", "sink-business"));

        try (Admin admin = pipeline.stack().kafka().admin()) {
            // the task with the old configuration continues for a moment
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(admin.describeConsumerGroups(List.of("connect-sink-business"))
                                    .all()
                                    .get()
                                    .get("connect-sink-business")
                                    .members())
                            .extracting(MemberDescription::groupInstanceId)
                            .containsExactly(Optional.of("sink-business")));
            assertEachOrderIsAppliedOnceIncludingNewOnes("sink-business");
            // the static member would stay in the group until its session ends, and others would have to wait; a task
            // that is still running would join again
            pipeline.rest().stop("sink-business");
            admin.removeMembersFromConsumerGroup(
                            "connect-sink-business",
                            new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("sink-business"))))
                    .all()
                    .get();
        }
    }

    @Test
    @Tag("slow")
    void oldAndNewEventsInOneTopicAreAppliedOnce() throws Exception {
        pipeline.business().run("alter table invoices add column if not exists currency text");

        List<String> former = members("sink-business");
        changeSink(Map.of(
                "statements.invoice.sql",
                "insert into invoices (order_id, customer, amount_cents, currency)"
                        + " values (:orderId, :customer, :totalCents, coalesce(:currency, 'EUR'))",
                "statements.invoice.may.be.missing",
                "currency"));
        Map<String, String> newForm = copyWithoutStatements("sink-business-v2");
        newForm.put("topics", "outbox.event.order.v2");
        newForm.put("statements", "invoice");
        newForm.put(
                "statements.invoice.sql",
                "insert into invoices (order_id, customer, amount_cents)"
                        + " values (:value.order.id, :value.order.customer, :value.order.total.cents)");
        pipeline.rest().put("sink-business-v2", newForm);

        // a task with the old configuration would apply the next events without the currency
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(members("sink-business")).isNotEmpty().doesNotContainAnyElementsOf(former));
        announce(
                "order",
                "francs",
                "{\"orderId\":\"%s\",\"customer\":\"ann\",\"totalCents\":5,\"currency\":\"CHF\",\"lines\":[]}");
        announce("order.v2", "broken", "{\"order\":{\"id\":\"%s\",\"customer\":\"ann\",\"total\":{\"cents\":7}}}");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                number("select count(*) from invoices where order_id in ('%1$sfrancs', '%1$sbroken')"
                                        .formatted(prefix)))
                        .isEqualTo(2));
        follow("Replay a topic");
        placeOrders(1);
        awaitInvoices(orders + 2);
        awaitEnd("sink-business", Topic.ORDERS);

        assertThat(number("select count(*) from invoices where order_id like '" + prefix + "%'"))
                .isEqualTo(orders + 2);
        assertThat(number("select count(*) from invoices where currency = 'CHF' and order_id = '" + prefix + "francs'"))
                .isEqualTo(1);
        assertThat(number("select amount_cents from invoices where order_id = '" + prefix + "broken'"))
                .isEqualTo(7);
    }

    private void changeSink(Map<String, String> changes) {
        Map<String, String> config = checkout.config(Connector.SINK_BUSINESS);
        config.putAll(changes);
        pipeline.rest().put("sink-business", config);
    }

    private Map<String, String> copyWithoutStatements(String name) {
        Map<String, String> config = checkout.config(Connector.SINK_BUSINESS);
        config.keySet().removeIf(option -> option.startsWith("statements"));
        config.put("name", name);
        return config;
    }

    private void announce(String aggregate, String order, String payload) throws SQLException {
        pipeline.shop()
                .run(
                        "insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('%s', '%s', 'OrderPaid', 1, '%s')"
                                .formatted(aggregate, prefix + order, payload.formatted(prefix + order)));
    }
}
