package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.httpcommon.HttpSetting;
import io.effectivelyonce.httpcommon.TlsOptions;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for the connections to the SMTP server, and for authentication. */
public final class ServerOptions {
    public static final String HOST = "smtp.host";
    public static final String PORT = "smtp.port";
    public static final String SECURITY = "smtp.security";
    public static final String USER = "smtp.user";
    public static final String PASSWORD = "smtp.password";
    public static final String EHLO_NAME = "smtp.ehlo.name";
    public static final String TIMEOUT = "smtp.timeout.ms";
    public static final String FINAL_TIMEOUT = "smtp.final.reply.timeout.ms";

    static final Map<HttpSetting, String> TLS = TlsOptions.names("smtp.");

    private static final Range UP_TO_AN_HOUR = Range.between(1, 3_600_000);

    private ServerOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        HOST,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        null,
                        Importance.HIGH,
                        "The host name of the SMTP server, such as smtp.example.com.")
                .add(
                        PORT,
                        ConfigDef.Type.INT,
                        587,
                        Range.between(1, 65_535),
                        Importance.HIGH,
                        "The SMTP server's port, usually 465 with tls and 25 with none.")
                .choice(
                        SECURITY,
                        Security.STARTTLS,
                        Importance.HIGH,
                        "The transport security. starttls: the connection is upgraded to TLS, and nothing is"
                                + " sent if the server doesn't offer it. tls: TLS from the start. none: emails and"
                                + " credentials are sent unencrypted.")
                .text(
                        USER,
                        Importance.HIGH,
                        "The user, for smtp.password or OAuth 2. If empty, the sink doesn't authenticate.")
                .password(PASSWORD, Importance.HIGH, "The user's password.")
                .text(
                        EHLO_NAME,
                        Importance.LOW,
                        "The name in the EHLO greeting, such as connect.example.com. Defaults to the worker's"
                                + " host name, which some SMTP servers reject.")
                .add(
                        DeliveryOptions.IN_FLIGHT,
                        ConfigDef.Type.INT,
                        4,
                        Range.between(1, 100),
                        Importance.MEDIUM,
                        "The maximum number of connections per task. Each sends one email at a time, so a crash"
                                + " leaves at most this many emails in doubt. Records with the same key are always sent"
                                + " sequentially.")
                .add(
                        DeliveryOptions.RATE,
                        ConfigDef.Type.DOUBLE,
                        0.0,
                        Range.atLeast(0),
                        Importance.MEDIUM,
                        "The maximum number of emails per second per task, such as 14 or 0.5; 0 sets no limit.")
                .add(
                        TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        UP_TO_AN_HOUR,
                        Importance.LOW,
                        "The total timeout for connecting, authenticating and uploading an email, in"
                                + " milliseconds. After a timeout, the email is retried.")
                .add(
                        FINAL_TIMEOUT,
                        ConfigDef.Type.INT,
                        600_000,
                        UP_TO_AN_HOUR,
                        Importance.LOW,
                        "How long to wait for the SMTP server to accept a complete email, in milliseconds. After"
                                + " a timeout, the email is in doubt.")
                .add(
                        DeliveryOptions.BUFFERED,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 1_000_000),
                        Importance.LOW,
                        "The number of pending records at which a task pauses its partitions.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether validation authenticates with the SMTP server and checks the delivery table. It"
                                + " sends no email.");
    }
}
