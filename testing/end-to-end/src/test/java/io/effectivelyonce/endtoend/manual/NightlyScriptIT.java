package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.NightlyScript;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.KeyedRequests;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's script for cron on the samples in the folders polling, receivers and joined of connect-configs.
 * {@code DemoScenarioIT} and the tests of MySQL run the script on the other samples.
 */
@Tag("slow")
class NightlyScriptIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int ORDERS = 20;
    private static final String EVENTS = """
            insert into outbox (aggregatetype, aggregateid, type, version, payload)
            select aggregate, 'order-' || n, type, 1,
                   jsonb_build_object('orderId', 'order-' || n, 'customer', 'ann', 'paymentMethod', 'card', 'amountCents', 100)
            from generate_series(1, %d) n, (values ('order', 'OrderPaid'), ('payment', 'PaymentRequested')) t (aggregate, type)""";

    private final Checkout checkout = Checkout.find();

    @Test
    void theScriptIsSilentAboutHealthySamplesAndReportsALostDocument(@TempDir Path folder) throws Exception {
        CommandLineTools.require("psql", "curl");
        try (KeyedRequests receiver = new KeyedRequests();
                Pipeline pipeline = Pipeline.start(
                        checkout,
                        Folder.emptied(checkout.target().resolve("tests/nightly-script")),
                        worker -> worker.env("STRIPE_SECRET_KEY", "any")
                                .env("WEBHOOK_URL", receiver.url())
                                .env("WEBHOOK_SECRET", "whsec_" + "A".repeat(32)),
                        plan -> {})) {
            pipeline.shop().run(Files.readString(checkout.configs().resolve("polling/outbox.sql")));
            pipeline.shop().run(EVENTS.formatted(ORDERS));
            pipeline.rest().put("source-outbox", checkout.config("polling/source-outbox"));
            await().atMost(LIMIT)
                    .until(() -> pipeline.shop()
                            .rows("select 1 from outbox where published_at is null")
                            .isEmpty());
            registerReceivers(pipeline, receiver);
            for (String commands :
                    PageConfig.blocks("recipes/joined-document.md", "sh").subList(0, 2)) {
                CommandLineTools.paste(commands, pipeline, checkout.root());
            }
            await().atMost(LIMIT).until(() -> receiver.keys().size() == 2 * ORDERS);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> pipeline.search()
                                    .request("GET", "/catalog/_doc/lamp")
                                    .at("/_source/stock")
                                    .asInt()
                            == 12);
            ConnectWorker worker = pipeline.stack().connect();

            NightlyScript.awaitSilence(worker);
            assertThat(NightlyScript.statusMetrics(worker, folder))
                    .contains("effectively_once_status_time_seconds", "catalog-join", "sink-webhook");

            pipeline.search().request("DELETE", "/catalog/_doc/lamp");
            assertThat(NightlyScript.run(worker)).contains("catalog-index").endsWith("exit 1");
        }
    }

    @Test
    void acceptsShopWithoutRowsOrTopics() throws Exception {
        try (Pipeline pipeline =
                Pipeline.start(checkout, Folder.emptied(checkout.target().resolve("tests/nightly-script-empty")))) {
            pipeline.createQueues();
            pipeline.register(Connector.SHIPPED.stream()
                    .filter(connector -> connector != Connector.SINK_SMTP)
                    .toList());
            ConnectWorker worker = pipeline.stack().connect();

            NightlyScript.awaitSilence(worker);
            for (String command :
                    List.of("preview sink-business", "preview sink-tables", "verify sink-tables --rows")) {
                CommandRun run = CommandRun.on(worker, command);
                assertThat(run.exitCode()).as(run.output()).isZero();
            }
        }
    }

    private void registerReceivers(Pipeline pipeline, KeyedRequests receiver) {
        Map<String, String> payments = checkout.config("receivers/stripe");
        payments.put("http.api.url", receiver.url());
        Map<String, String> webhook = checkout.config("receivers/webhook");
        for (Map<String, String> config : List.of(payments, webhook)) {
            String queue = config.get("errors.deadletterqueue.topic.name");
            pipeline.stack().kafka().createTopic(queue, 1, Map.of("retention.ms", "-1"));
            pipeline.rest().put(config.get("delivery.consumer"), config);
        }
    }
}
