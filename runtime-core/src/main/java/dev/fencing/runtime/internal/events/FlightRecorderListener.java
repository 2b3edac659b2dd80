package dev.fencing.runtime.internal.events;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.BlockingSession;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.WriteOutcome;
import java.time.Duration;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/** Records claims and writes as Flight Recorder events named {@code dev.fencing.*}. */
final class FlightRecorderListener implements FencingListener {

    @Override
    public void claimed(FencingToken token) {
        ClaimEvent event = new ClaimEvent();
        if (event.shouldCommit()) {
            event.job = token.jobId().toString();
            event.epoch = token.epoch();
            event.commit();
        }
    }

    @Override
    public void renewed(FencingToken token) {
        RenewalEvent event = new RenewalEvent();
        if (event.shouldCommit()) {
            event.job = token.jobId().toString();
            event.epoch = token.epoch();
            event.commit();
        }
    }

    @Override
    public void refused(Acknowledgement answer) {
        LostClaimEvent event = new LostClaimEvent();
        if (event.shouldCommit()) {
            event.job = answer.token().jobId().toString();
            event.epoch = answer.token().epoch();
            event.answer = answer.toString();
            event.commit();
        }
    }

    @Override
    public void fencedOut(WriteOutcome.FencedOut outcome) {
        FencedOutEvent event = new FencedOutEvent();
        if (event.shouldCommit()) {
            event.job = outcome.token().jobId().toString();
            event.epoch = outcome.token().epoch();
            event.row = outcome.row();
            event.storedEpoch = outcome.storedEpoch();
            event.commit();
        }
    }

    @Override
    public void cancelled(ExecutionCancelledException reason) {
        CancellationEvent event = new CancellationEvent();
        if (event.shouldCommit()) {
            event.job = reason.token().jobId().toString();
            event.epoch = reason.token().epoch();
            event.reason = String.valueOf(reason.getMessage());
            event.commit();
        }
    }

    @Override
    public void paused(Duration pause) {
        PauseEvent event = new PauseEvent();
        if (event.shouldCommit()) {
            event.pause = pause.toNanos();
            event.commit();
        }
    }

    @Override
    public void sessionEnded(BlockingSession session) {
        record(session, true);
    }

    @Override
    public void takeoverBlocked(BlockingSession session) {
        record(session, false);
    }

    private static void record(BlockingSession session, boolean isEnded) {
        BlockingSessionEvent event = new BlockingSessionEvent();
        if (event.shouldCommit()) {
            event.job = session.job().toString();
            event.session = session.name();
            event.ended = isEnded;
            event.commit();
        }
    }

    @Name("dev.fencing.BlockingSession")
    @Label("Blocking Session")
    @Description("A database session held locks for an expired claim")
    @Category("Fencing")
    @StackTrace(false)
    static final class BlockingSessionEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Session")
        String session = "";

        @Label("Ended")
        boolean ended;
    }

    @Name("dev.fencing.Claim")
    @Label("Claim")
    @Description("A job was claimed")
    @Category("Fencing")
    @StackTrace(false)
    static final class ClaimEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Epoch")
        long epoch;
    }

    @Name("dev.fencing.Renewal")
    @Label("Renewal")
    @Description("A lease was extended")
    @Category("Fencing")
    @StackTrace(false)
    static final class RenewalEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Epoch")
        long epoch;
    }

    @Name("dev.fencing.LostClaim")
    @Label("Lost Claim")
    @Description("The job table rejected a stale claim")
    @Category("Fencing")
    static final class LostClaimEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Epoch")
        long epoch;

        @Label("Answer")
        String answer = "";
    }

    @Name("dev.fencing.FencedOut")
    @Label("Fenced Out")
    @Description("A fenced table rejected a write")
    @Category("Fencing")
    static final class FencedOutEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Epoch")
        long epoch;

        @Label("Row")
        String row = "";

        @Label("Stored Epoch")
        long storedEpoch;
    }

    @Name("dev.fencing.Cancellation")
    @Label("Cancelled Execution")
    @Description("An execution was cancelled")
    @Category("Fencing")
    static final class CancellationEvent extends Event {
        @Label("Job")
        String job = "";

        @Label("Epoch")
        long epoch;

        @Label("Reason")
        String reason = "";
    }

    @Name("dev.fencing.Pause")
    @Label("Pause")
    @Description("A pause delayed lease renewals")
    @Category("Fencing")
    @StackTrace(false)
    static final class PauseEvent extends Event {
        @Label("Pause")
        @Timespan(Timespan.NANOSECONDS)
        long pause;
    }
}
