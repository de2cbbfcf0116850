package io.effectivelyonce.smtp;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;

/** A mail server on the loopback interface that relays nothing, and replies to each command as a test specifies. */
public final class ScriptedServer implements AutoCloseable {
    /** What the script gets for a new connection. */
    static final String CONNECT = "CONNECT";

    /** The script's reply that closes the connection. */
    static final String HANG_UP = "hang up";

    /** The script's reply to the final dot that accepts the mail and then closes the connection. */
    static final String ACCEPT_SILENTLY = "accept silently";

    /** The script's reply that leaves the reply to the server. */
    static final String USUAL = "usual";

    /** A reply that ends with this text is repeated until the client closes the connection. */
    public static final String ENDLESSLY = " and so on";

    /** RFC 5321 allows 512 bytes with the line break. The limit doesn't hold for the response to a challenge. */
    private static final int MAX_COMMAND_LENGTH = 510;

    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<String> mails = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<String> script = command -> USUAL;

    public ScriptedServer() {
        try {
            listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::listen);
    }

    /** Sets the replies. The script gets each command, and a dot for the end of a mail. */
    void script(UnaryOperator<String> replies) {
        script = replies;
    }

    /** Gives this reply to all commands that begin with this text. */
    public void reply(String beginning, String reply) {
        script(command -> command.startsWith(beginning) ? reply : USUAL);
    }

    void replyAsUsual() {
        script(command -> USUAL);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the accepted mails as they were received. */
    List<String> mails() {
        return List.copyOf(mails);
    }

    List<String> subjects() {
        return mails.stream()
                .map(mail -> mail.lines()
                        .filter(line -> line.startsWith("Subject: "))
                        .findFirst()
                        .orElseThrow()
                        .substring("Subject: ".length()))
                .toList();
    }

    public long count(String beginning) {
        return commands.stream()
                .filter(command -> command.startsWith(beginning))
                .count();
    }

    int openConnections() {
        return sockets.size();
    }

    /** Closes the open connections, as a server does with idle ones. */
    void closeConnections() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void listen() {
        try {
            while (true) {
                Socket socket = listener.accept();
                sockets.add(socket);
                threads.execute(() -> serve(socket));
            }
        } catch (IOException | RejectedExecutionException e) {
            // The server is closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            StringBuilder mail = new StringBuilder();
            boolean isChallenged = false;
            for (String command = CONNECT; command != null; ) {
                commands.add(command);
                String reply = isChallenged ? replyToResponse(command) : replyToCommand(command);
                isChallenged = reply.startsWith("334");
                if (command.equals(".") && (reply.startsWith("2") || reply.equals(ACCEPT_SILENTLY))) {
                    mails.add(mail.toString());
                }
                if (reply.equals(HANG_UP) || reply.equals(ACCEPT_SILENTLY)) {
                    return;
                }
                while (reply.endsWith(ENDLESSLY)) {
                    socket.getOutputStream()
                            .write((reply + "\r\n").repeat(1_000).getBytes(StandardCharsets.ISO_8859_1));
                }
                socket.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
                mail.setLength(0);
                command = in.readLine();
                while (reply.startsWith("354") && command != null && !command.equals(".")) {
                    mail.append(command).append("\r\n");
                    command = in.readLine();
                }
            }
        } catch (IOException e) {
            // The client has closed the connection.
        } finally {
            sockets.remove(socket);
        }
    }

    private String replyToCommand(String command) {
        String reply = command.length() > MAX_COMMAND_LENGTH ? "500 5.5.2 Line too long" : script.apply(command);
        return reply.equals(USUAL) ? usualReply(command) : reply;
    }

    private static String replyToResponse(String response) {
        return response.isEmpty() ? "535 5.7.8 Authentication failed" : "235 2.7.0 Ok";
    }

    private static String usualReply(String command) {
        return switch (command.split(" ", 2)[0]) {
            case CONNECT -> "220 scripted.test ESMTP";
            case "EHLO" -> "250-scripted.test\r\n250-SIZE\r\n250 AUTH PLAIN XOAUTH2";
            case "AUTH" -> command.matches("AUTH \\S+") ? "334 " : "235 2.7.0 Ok";
            case "DATA" -> "354 Go on";
            case "." -> "250 2.0.0 Ok: queued as 4F2A";
            case "QUIT" -> HANG_UP;
            default -> "250 2.1.0 Ok";
        };
    }

    @Override
    public void close() throws IOException {
        listener.close();
        closeConnections();
        threads.shutdownNow();
    }
}
