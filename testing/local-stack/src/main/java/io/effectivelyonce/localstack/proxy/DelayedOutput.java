package io.effectivelyonce.localstack.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to a socket with a delay, to simulate network latency. Closing it closes the socket when all data have been
 * delivered.
 */
final class DelayedOutput extends OutputStream {
    private static final int CHUNKS = 1_024;

    private final BlockingQueue<Chunk> inTransit = new ArrayBlockingQueue<>(CHUNKS);
    private final Socket to;
    private final long delay;

    DelayedOutput(Socket to, Duration delay) {
        this.to = to;
        this.delay = delay.toNanos();
        Thread thread = new Thread(this::deliver, "delayed-output");
        thread.setDaemon(true);
        thread.start();
    }

    /** Bytes in transit; an empty chunk marks the end. */
    private record Chunk(ByteBuffer bytes, long arrives) {}

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (to.isClosed()) {
            throw new IOException("The socket is closed");
        }
        put(Arrays.copyOfRange(bytes, from, from + length));
    }

    private void put(byte[] bytes) throws IOException {
        try {
            inTransit.put(new Chunk(ByteBuffer.wrap(bytes), System.nanoTime() + delay));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while sending", e);
        }
    }

    private void deliver() {
        try (to) {
            OutputStream out = to.getOutputStream();
            for (Chunk chunk = inTransit.take(); chunk.bytes().hasRemaining(); chunk = inTransit.take()) {
                for (long left = chunk.arrives() - System.nanoTime();
                        left > 0;
                        left = chunk.arrives() - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                out.write(chunk.bytes().array());
                out.flush();
            }
        } catch (IOException e) {
            // the socket is closed, so no thread must wait for space in the queue
            inTransit.clear();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        if (!to.isClosed()) {
            put(new byte[0]);
        }
    }
}
