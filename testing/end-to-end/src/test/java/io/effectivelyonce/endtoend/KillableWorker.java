package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.environment.MailProvider;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;

/** A cluster of one worker with the settings of {@code bin/stack}, which a test starts and may kill, and its own mail provider. */
record KillableWorker(ConnectWorker worker, MailProvider mail) {
    static void configure(WorkerSettings worker, Checkout checkout, MailProvider mail) {
        worker.properties(checkout.configs().resolve("worker.properties"))
                .set("group.id", "killable")
                .set("config.storage.topic", "killable-configs")
                .set("offset.storage.topic", "killable-offsets")
                .set("status.storage.topic", "killable-status")
                // Tests wait for the tasks after a restart, and for committed offsets.
                .set("scheduled.rebalance.max.delay.ms", "0")
                .set("offset.flush.interval.ms", "2000")
                .env("MAIL_API_URL", mail.url())
                .env("MAIL_API_KEY", mail.apiKey())
                .plugin(checkout.bundle())
                .later();
    }
}
