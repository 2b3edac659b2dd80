package dev.fencing.process;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The inside of an {@link AnalysisProcess}. It answers the requests on standard input, one at a time. */
public final class RequestServer {

    /** How long the process waits for a request, at least. */
    private static final long MIN_IDLE_MILLIS = 30_000;

    /**
     * It waits this many times as long as its longest request took, so that repeating a check adds little to a build.
     */
    private static final long IDLE_FACTOR = 10;

    private static final int CONNECT_MILLIS = 10_000;

    private final OutputStream out;
    private final BlockingQueue<byte[]> requests = new LinkedBlockingQueue<>();
    private final Request.Context context = new Request.Context(
            new HashMap<>(),
            line -> send(new ProcessMessage(ProcessMessage.Kind.LOG, line.getBytes(StandardCharsets.UTF_8)).bytes()));

    private RequestServer(OutputStream out) {
        this.out = out;
    }

    /**
     * Never returns. The JVM ends with its standard input, which the system closes even if Maven is killed. It also
     * ends when it is idle, because a host such as an IDE may never report the end of a build.
     */
    public static void serve() throws IOException, InterruptedException {
        RequestServer server = new RequestServer(connect());
        AnalysisProcess.inBackground("fencing-requests", server::readRequests);
        AnalysisProcess.inBackground("fencing-heartbeat", server::sendHeartbeats);
        server.answerUntilIdle();
        server.send(new ProcessMessage(ProcessMessage.Kind.IDLE).bytes());
        Runtime.getRuntime().halt(0);
    }

    private static OutputStream connect() throws IOException {
        String[] replies =
                Objects.requireNonNull(System.getenv(ProcessMessage.SOCKET)).split(" ", -1);
        Socket socket = new Socket(Proxy.NO_PROXY);
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(replies[0], Integer.parseInt(replies[1])), CONNECT_MILLIS);
        new DataOutputStream(socket.getOutputStream()).writeUTF(replies[2]);
        return socket.getOutputStream();
    }

    private void answerUntilIdle() throws InterruptedException {
        long idleMillis = MIN_IDLE_MILLIS;
        while (true) {
            // Only tests set the property.
            byte[] request = requests.poll(Long.getLong("fencing.idleMillis", idleMillis), TimeUnit.MILLISECONDS);
            if (request == null) {
                return;
            }
            long start = System.nanoTime();
            send(new ProcessMessage(ProcessMessage.Kind.REPLY, answer(request)).bytes());
            idleMillis = Math.max(idleMillis, IDLE_FACTOR * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        }
    }

    private byte[] answer(byte[] request) {
        try {
            return ValueCodec.encode(((Request<?>) ValueCodec.decode(request)).run(context));
        } catch (RuntimeException | Error thrown) {
            return ValueCodec.encode(FailureReply.of(thrown));
        }
    }

    private void readRequests() {
        DataInputStream in = new DataInputStream(System.in);
        try {
            while (true) {
                byte[] request = new byte[in.readInt()];
                in.readFully(request);
                requests.add(request);
            }
        } catch (IOException closed) {
            System.exit(0);
        } finally {
            // Without this thread, the process could outlive Maven.
            Runtime.getRuntime().halt(1);
        }
    }

    private void sendHeartbeats() {
        byte[] heartbeat = new ProcessMessage(ProcessMessage.Kind.HEARTBEAT).bytes();
        try {
            while (true) {
                send(heartbeat);
                Thread.sleep(AnalysisProcess.HEARTBEAT_MILLIS);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** It allocates nothing, so that the heartbeat survives a full heap. */
    private synchronized void send(byte[] frame) {
        try {
            out.write(frame);
        } catch (IOException mavenHasEnded) {
            Runtime.getRuntime().halt(1);
        }
    }
}
