package dev.fencing.process;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A process that answers encoded requests, one at a time. It is used through an interface of the JDK, because the
 * modules of a build can load the plugin separately. The reply is empty if the process could not start. Once a started
 * process is lost, every request fails. One that has ended because it was idle is started again, without its kept
 * checks.
 */
public final class AnalysisProcess implements BiFunction<byte[], Consumer<String>, Optional<byte[]>> {

    static final long HEARTBEAT_MILLIS = 1_000;
    private static final int EXIT_SECONDS = 10;
    private static final int MAX_OUTPUT = 2_000;

    private final ProcessBuilder command;
    private final Duration maxSilence;
    private final Consumer<String> cannotStart;

    /** The beginning of what the JVM itself has printed. */
    private final AtomicReference<String> output = new AtomicReference<>("");

    private volatile Process process;
    private BlockingQueue<ProcessMessage> frames;
    private CountDownLatch outputEnded;
    private boolean hasStarted;
    private boolean isAbandoned;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * Starts the process, without waiting for it.
     *
     * @param maxSilence how long it may go without a heartbeat
     * @param cannotStart is told why, if the process ends before its first sign of life
     */
    public AnalysisProcess(ProcessBuilder command, Duration maxSilence, Consumer<String> cannotStart)
            throws IOException {
        this.command = command.redirectErrorStream(true);
        this.maxSilence = maxSilence;
        this.cannotStart = cannotStart;
        start();
    }

    @Override
    public synchronized Optional<byte[]> apply(byte[] request, Consumer<String> log) {
        if (failure.isEmpty() && !isAbandoned) {
            try {
                Optional<byte[]> reply = ask(request, log);
                if (reply.isEmpty()) {
                    process.destroyForcibly();
                    hasStarted = false;
                    start();
                    reply = ask(request, log);
                }
                return Optional.of(reply.orElseThrow(() -> new IOException("has not received the request")));
            } catch (IOException lost) {
                process.destroyForcibly();
                if (hasStarted) {
                    failure = Optional.of("The check is incomplete, because Fencing's process " + lost.getMessage()
                            + ". If the system has run out of memory, lower -Xmx in MAVEN_OPTS, or check within Maven with -Dfencing.fork=false."
                            + output.get());
                } else {
                    isAbandoned = true;
                    cannotStart.accept("It " + lost.getMessage() + "." + output.get());
                }
            } catch (InterruptedException interrupted) {
                process.destroyForcibly();
                failure = Optional.of("The check is incomplete, because it was interrupted.");
                Thread.currentThread().interrupt();
            }
        }
        return failure.map(reason -> ValueCodec.encode(new FailureReply(FailureReply.Kind.CONFIGURATION, reason)));
    }

    /** Ends the process, and returns why a request has gone unanswered, if one has. */
    public Optional<String> end() {
        process.destroy();
        try {
            process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
        return failure;
    }

    static void inBackground(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void start() throws IOException {
        ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        String key = UUID.randomUUID().toString();
        String address = listener.getInetAddress().getHostAddress() + " " + listener.getLocalPort();
        command.environment().put(ProcessMessage.SOCKET, address + " " + key);
        Process started;
        try {
            started = command.start();
        } catch (IOException cannotRun) {
            listener.close();
            throw cannotRun;
        }
        BlockingQueue<ProcessMessage> received = new LinkedBlockingQueue<>();
        process = started;
        frames = received;
        outputEnded = new CountDownLatch(1);
        CountDownLatch ended = outputEnded;
        inBackground("fencing-output", () -> readOutput(started, listener, ended));
        inBackground("fencing-replies", () -> readFrames(listener, key, received));
    }

    /** Returns the reply, or empty if the process has ended because it was idle. */
    private Optional<byte[]> ask(byte[] request, Consumer<String> log) throws IOException, InterruptedException {
        Process asked = process;
        // A write blocks for ever if the process hangs.
        inBackground("fencing-request", () -> write(asked, request));
        // Missed heartbeats are counted, because a clock would go on while the whole build is suspended.
        int missed = 0;
        while (missed * HEARTBEAT_MILLIS < maxSilence.toMillis()) {
            ProcessMessage frame = frames.poll(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
            if (frame == null) {
                missed++;
                continue;
            }
            if (frame.kind() == ProcessMessage.Kind.END) {
                if (!outputEnded.await(EXIT_SECONDS, TimeUnit.SECONDS)
                        || !process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("has closed its connection");
                }
                // These are the codes of signals. A kill fails the build, however early it comes.
                hasStarted |= process.exitValue() > 128;
                throw new IOException("has crashed or was killed (exit code " + process.exitValue() + ")");
            }
            hasStarted = true;
            missed = 0;
            if (frame.kind() == ProcessMessage.Kind.REPLY) {
                return Optional.of(frame.content());
            } else if (frame.kind() == ProcessMessage.Kind.IDLE) {
                return Optional.empty();
            } else if (frame.kind() == ProcessMessage.Kind.LOG) {
                log.accept(new String(frame.content(), StandardCharsets.UTF_8));
            }
        }
        throw new IOException("has not responded for " + maxSilence.toSeconds() + " seconds");
    }

    private static void write(Process process, byte[] request) {
        try {
            DataOutputStream in = new DataOutputStream(process.getOutputStream());
            in.writeInt(request.length);
            in.write(request);
            in.flush();
        } catch (IOException ignored) {
            // The process has ended, which the reader of its replies reports.
        }
    }

    private void readFrames(ServerSocket listener, String key, BlockingQueue<ProcessMessage> frames) {
        try (listener;
                Socket socket = listener.accept()) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            // Any user of this machine could connect, and answer that the check has passed.
            if (!in.readUTF().equals(key)) {
                remember("Another program has connected to its socket.");
                return;
            }
            while (true) {
                frames.add(ProcessMessage.read(in));
            }
        } catch (IOException ended) {
            // The process has ended, and its exit code and output tell why.
        } finally {
            frames.add(new ProcessMessage(ProcessMessage.Kind.END));
        }
    }

    /** Closes the listener at the end, because a JVM that cannot start never connects. */
    private void readOutput(Process process, ServerSocket listener, CountDownLatch ended) {
        try (listener;
                BufferedReader lines = process.inputReader()) {
            lines.lines().filter(line -> !line.isBlank()).forEach(this::remember);
        } catch (IOException | UncheckedIOException closed) {
            remember(closed.toString());
        } finally {
            ended.countDown();
        }
    }

    private void remember(String line) {
        output.updateAndGet(known -> known.length() < MAX_OUTPUT ? known + "\n" + line : known);
    }
}
