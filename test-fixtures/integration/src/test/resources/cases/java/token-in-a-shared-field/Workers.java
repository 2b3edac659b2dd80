package com.example.scans;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.FencingToken;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.jdbc.core.JdbcTemplate;

class Workers {

    record Scans(JdbcTemplate jdbc) {
        @FencedWrite("scan")
        void clean(long scan, @FencingEpoch long epoch) {
            if (jdbc.update("UPDATE scan SET clean = true, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", epoch, scan, epoch) == 0) {
                throw new IllegalStateException("superseded");
            }
        }

        void clean(long scan, FencingToken token) {
            clean(scan, token.epoch());
        }
    }

    static class Context {
        private FencingToken token;

        void setToken(FencingToken token) {
            this.token = token;
        }

        FencingToken getToken() {
            return token;
        }
    }

    static class Task {
        private FencingToken token;

        void setToken(FencingToken token) {
            this.token = token;
        }

        // expect: none
        void run(Scans scans) {
            scans.clean(1, token);
        }
    }

    record PerJob(Scans scans, FencingToken token) {
        // expect: none
        void run() {
            scans.clean(1, token);
        }
    }

    private final AtomicReference<FencingToken> reference = new AtomicReference<>();
    private final Context context = new Context();
    private volatile Claim current;
    private Scans scans;

    void accept(Claim claim) {
        current = claim;
        reference.set(claim.token());
        context.setToken(claim.token());
        Task task = new Task();
        task.setToken(claim.token());
        task.run(scans);
    }

    // expect: EpochNotFromClaim
    void throughTheClaim() {
        FencingToken token = current.token();
        scans.clean(1, token.epoch());
    }

    // expect: EpochNotFromClaim
    void throughAReference() {
        scans.clean(1, reference.get());
    }

    // expect: EpochNotFromClaim
    void throughASharedContext() {
        scans.clean(1, context.getToken());
    }

    // expect: none
    void onlyShown(FencingToken token) {
        System.out.println("Working on " + current.token());
        scans.clean(1, token);
    }
}
