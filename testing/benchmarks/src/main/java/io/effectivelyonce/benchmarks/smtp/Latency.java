package io.effectivelyonce.benchmarks.smtp;

import java.time.Duration;

/** Which replies the server delays by 5 ms. */
enum Latency {
    /** No reply. This only warms the clients up. */
    NONE("no delay", Duration.ZERO, Duration.ZERO),
    /** Only the reply to a mail's final dot, like a nearby server that stores the mail before it replies. */
    AT_DOT("5 ms at the dot", Duration.ZERO, Duration.ofMillis(5)),
    /** The replies to MAIL, RCPT, DATA and the dot, like a server at a distance. */
    AT_EACH_REPLY("5 ms at each reply", Duration.ofMillis(5), Duration.ofMillis(5));

    private final String title;
    private final Duration ofCommand;
    private final Duration ofDot;

    Latency(String title, Duration ofCommand, Duration ofDot) {
        this.title = title;
        this.ofCommand = ofCommand;
        this.ofDot = ofDot;
    }

    String title() {
        return title;
    }

    Duration ofCommand() {
        return ofCommand;
    }

    Duration ofDot() {
        return ofDot;
    }
}
