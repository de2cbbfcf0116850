package io.effectivelyonce.localstack.mail;

import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.localstack.server.UnprivilegedUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The submission server of Dovecot 2.3, from the packages of Debian or Ubuntu. It checks logins, and passes the mails
 * on to another server on the loopback interface.
 */
public final class Dovecot extends AbstractServer implements AutoCloseable {
    public static final String MISSING = "Dovecot 2.3 is not available from apt-get";

    private static final String CORE = "dovecot-core";
    private static final String SUBMISSION = "dovecot-submissiond";
    private static final String PROGRAMS = "usr/lib/dovecot";
    private static final String LIBRARY = "libdovecot.so.0";

    /** Dovecot 2.4, whose configuration has another syntax, lacks this folder. */
    private static final String OLD_STATS = PROGRAMS + "/modules/old-stats";

    private static final String CONFIG = """
            protocols = submission
            listen = 127.0.0.1
            hostname = dovecot.test
            # This server is for the logins. Mailpit serves the tests of TLS.
            ssl = no
            base_dir = {folder}/run
            state_dir = {folder}/state
            mail_location = maildir:{folder}/mail
            log_path = /dev/stderr
            libexec_dir = {core}
            mail_plugin_dir = {core}/modules
            import_environment = LD_LIBRARY_PATH
            # The server runs as one unprivileged user, who can't use chroot.
            default_login_user = {user}
            default_internal_user = {user}
            default_internal_group = {group}
            first_valid_uid = 1
            auth_mechanisms = plain login xoauth2
            # Each refused login would take two seconds.
            auth_failure_delay = 0
            submission_relay_host = 127.0.0.1
            submission_relay_port = {relayPort}
            passdb {
              driver = passwd-file
              args = {folder}/users
            }
            userdb {
              driver = static
              args = uid={user} gid={group} home={folder}
            }
            service anvil {
              chroot =
              # Otherwise a refused login delays the following ones.
              unix_listener anvil-auth-penalty {
                mode = 0
              }
            }
            service submission {
              executable = {submission}/submission
            }
            service submission-login {
              executable = {submission}/submission-login
              chroot =
              inet_listener submission {
                port = {port}
              }
            }
            """;

    private final DebianPackage core = DebianPackage.named(CORE).orElseThrow();
    private final DebianPackage submission = DebianPackage.named(SUBMISSION).orElseThrow();
    private final int port = Ports.free();
    private final int relayPort;
    private final Map<String, String> secrets;
    private UnprivilegedUser unprivileged;
    private String libraryPath;

    private Dovecot(Path folder, int relayPort, Map<String, String> secrets) {
        super("dovecot", folder.toAbsolutePath());
        this.relayPort = relayPort;
        this.secrets = Map.copyOf(secrets);
    }

    /** Downloads the packages if necessary, and returns whether a server can be started on this machine. */
    public static boolean isAvailable() {
        return DebianPackage.named(CORE)
                        .filter(core -> Files.exists(core.program(OLD_STATS)))
                        .isPresent()
                && DebianPackage.named(SUBMISSION).isPresent();
    }

    /**
     * Starts a server.
     *
     * @param relayPort the port of the server that gets the mails
     * @param secrets the secret of each user, which is accepted as a password and as an OAuth 2 token
     */
    public static Dovecot start(Path folder, int relayPort, Map<String, String> secrets) {
        Dovecot server = new Dovecot(folder, relayPort, secrets);
        server.start();
        return server;
    }

    public int port() {
        return port;
    }

    @Override
    protected void prepare() throws IOException {
        if (Files.exists(configFile())) {
            return;
        }
        unprivileged = UnprivilegedUser.here();
        unprivileged.mustReach(core.program(PROGRAMS));
        List<String> users = new ArrayList<>();
        secrets.forEach((user, secret) -> users.add(user + ":{PLAIN}" + secret));
        Files.write(folder().resolve("users"), users);
        Files.writeString(configFile(), config());
        Path run = Files.createDirectories(folder().resolve("run"));
        copyLibrary();
        unprivileged.giveFolder(folder());
        Files.createSymbolicLink(run.resolve("usr"), core.program("usr"));
    }

    private Path configFile() {
        return folder().resolve("dovecot.conf");
    }

    private String config() throws IOException {
        PosixFileAttributes own = Files.readAttributes(folder(), PosixFileAttributes.class);
        boolean keepsUser = unprivileged instanceof UnprivilegedUser.AsIs;
        return CONFIG.replace("{folder}", folder().toString())
                .replace("{core}", folder().resolve("run").resolve(PROGRAMS).toString())
                .replace("{submission}", submission.program(PROGRAMS).toString())
                .replace("{user}", keepsUser ? own.owner().getName() : "nobody")
                .replace("{group}", keepsUser ? own.group().getName() : "nogroup")
                .replace("{relayPort}", Integer.toString(relayPort))
                .replace("{port}", Integer.toString(port));
    }

    /**
     * Dovecot's library loads its TLS module from an absolute path that no setting changes. The copy has a relative
     * path of the same length instead, which leads through the link in the processes' working directory.
     */
    private void copyLibrary() throws IOException {
        String original = Files.readString(core.program(PROGRAMS).resolve(LIBRARY), StandardCharsets.ISO_8859_1);
        Files.writeString(
                folder().resolve(LIBRARY),
                original.replace("/usr/lib/dovecot/modules", "usr//lib/dovecot/modules"),
                StandardCharsets.ISO_8859_1);
        List<String> folders = new ArrayList<>(List.of(
                folder().toString(),
                core.program(PROGRAMS).toString(),
                core.program(OLD_STATS).toString()));
        folders.addAll(core.environment().values());
        libraryPath = String.join(":", folders);
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>(unprivileged.prefix());
        if (unprivileged instanceof UnprivilegedUser.UserNamespace) {
            // Dovecot calls setuid, which fails for a user that the namespace doesn't map.
            command.addAll(List.of("--map-user=nobody", "--map-group=nogroup"));
        }
        // The server would look for doveconf in /usr/bin, so doveconf reads the settings first and then runs it.
        String config = configFile().toString();
        command.add(core.program("usr/bin/doveconf").toString());
        command.addAll(List.of("-f", "service=master", "-c", config, "-m", "master", "-p", "-e"));
        command.addAll(List.of(core.program("usr/sbin/dovecot").toString(), "-F", "-c", config));
        return command;
    }

    @Override
    protected Map<String, String> environment() {
        return Map.of("LD_LIBRARY_PATH", libraryPath);
    }

    @Override
    protected void probe() throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @Override
    public void close() {
        kill();
    }
}
