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

/** Options for the connections to the mail server, and for the login. */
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
                        "The host of the mail server that takes all mails, such as your company's relay or smtp.example.com.")
                .add(
                        PORT,
                        ConfigDef.Type.INT,
                        587,
                        Range.between(1, 65_535),
                        Importance.HIGH,
                        "The server's port. It is usually 465 with tls, and 25 with none.")
                .choice(
                        SECURITY,
                        Security.STARTTLS,
                        Importance.HIGH,
                        "starttls: the connection changes to TLS, and nothing is sent to a server that doesn't offer that."
                                + " tls: the connection uses TLS from its start. none: mails and the login are sent in clear text.")
                .text(
                        USER,
                        Importance.HIGH,
                        "The user for the login, with smtp.password or with OAuth 2. Empty: the sink doesn't log in.")
                .password(PASSWORD, Importance.HIGH, "The user's password.")
                .text(
                        EHLO_NAME,
                        Importance.LOW,
                        "The name with which the sink greets the server, such as connect.example.com. Empty: the worker's"
                                + " host name, which some relays refuse.")
                .add(
                        DeliveryOptions.IN_FLIGHT,
                        ConfigDef.Type.INT,
                        4,
                        Range.between(1, 100),
                        Importance.MEDIUM,
                        "How many connections a task keeps open at most. Each sends one mail at a time, so a crash leaves at most"
                                + " so many mails unknown. Records with the same key are always sent one after the other.")
                .add(
                        DeliveryOptions.RATE,
                        ConfigDef.Type.DOUBLE,
                        0.0,
                        Range.atLeast(0),
                        Importance.MEDIUM,
                        "How many mails a task begins in a second at most, such as 14 or 0.5; 0 sets no limit.")
                .add(
                        TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        UP_TO_AN_HOUR,
                        Importance.LOW,
                        "How long connecting, logging in and uploading a mail may take together, in milliseconds. After that, the"
                                + " mail is tried again.")
                .add(
                        FINAL_TIMEOUT,
                        ConfigDef.Type.INT,
                        600_000,
                        UP_TO_AN_HOUR,
                        Importance.LOW,
                        "How long the sink waits for the server to accept a complete mail, in milliseconds. After that, the mail"
                                + " is unknown.")
                .add(
                        DeliveryOptions.BUFFERED,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 1_000_000),
                        Importance.LOW,
                        "How many records without an outcome a task holds before it pauses its partitions.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether validation logs in to the mail server and checks the delivery table. It sends no mail.");
    }
}
