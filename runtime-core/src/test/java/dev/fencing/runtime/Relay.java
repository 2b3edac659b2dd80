package dev.fencing.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards loopback connections to a test database, and can make them go silent as a broken network does. */
final class Relay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger toSilence = new AtomicInteger();
    private final Semaphore abandoned = new Semaphore(0);

    Relay(int databasePort) throws IOException {
        threads.execute(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), databasePort);
                    sockets.addAll(List.of(client, server));
                    threads.execute(() -> forward(client, server));
                    threads.execute(() -> forward(server, client));
                }
            } catch (IOException closed) {
                threads.shutdown();
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Makes the next connections that send a renewal stop getting answers, up to this number of them. */
    void silenceRenewals(int connections) {
        toSilence.set(connections);
    }

    /** Waits until the client has closed this many silent connections. */
    boolean awaitAbandoned(int connections) throws InterruptedException {
        return abandoned.tryAcquire(connections, 30, TimeUnit.SECONDS);
    }

    private void forward(Socket from, Socket to) {
        boolean isSilent = false;
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16_384];
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                boolean isRenewal =
                        new String(buffer, 0, length, StandardCharsets.ISO_8859_1).contains("SET lease_expires_at");
                isSilent = isSilent || (isRenewal && toSilence.getAndDecrement() > 0);
                if (!isSilent) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException closed) {
            // One side has gone, which ends the connection.
        }
        if (isSilent) {
            abandoned.release();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
