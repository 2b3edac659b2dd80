package com.example.parcels;

import dev.fencing.annotations.FencedJob;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.Execution;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.retry.annotation.Retryable;

record Reminders(FencedJobs jobs, FencedTransactions transactions, Arbiter arbiter, DataSource pool, Archive archive) {

    static class Archive {
        @FencedJob(value = "archive-#{#parcel}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
        public void archive(long parcel) {}
    }

    void mark(long parcel) {}

    // expect: FencedOutSwallowed
    void inTheJobsLambda(List<Long> parcels) {
        jobs.executeFencedIfFree("reminders", run -> {
            for (long parcel : parcels) {
                try {
                    transactions.runInTransaction(run, tx -> mark(parcel));
                } catch (RuntimeException e) {
                    System.err.println(e);
                }
            }
        });
    }

    // expect: FencedOutSwallowed
    void inForEach(Execution run, List<Long> parcels) {
        parcels.forEach(parcel -> {
            try {
                transactions.runInTransaction(run, tx -> mark(parcel));
            } catch (Exception e) {
                System.err.println(e);
            }
        });
    }

    private void one(Execution run, long parcel) {
        transactions.runInTransaction(run, tx -> mark(parcel));
    }

    // expect: FencedOutSwallowed
    void aroundAHelper(Execution run, List<Long> parcels) {
        int failures = 0;
        for (long parcel : parcels) {
            try {
                one(run, parcel);
            } catch (Exception e) {
                failures++;
            }
        }
    }

    private void quietly(Execution run, long parcel) {
        try {
            one(run, parcel);
        } catch (Exception e) {
            System.err.println(e);
        }
    }

    // expect: FencedOutSwallowed
    void caughtInAHelper(Execution run, List<Long> parcels) {
        for (long parcel : parcels) {
            quietly(run, parcel);
        }
    }

    // expect: FencedOutSwallowed
    @Retryable
    public void retriedUnderTheSameClaim(Execution run) {
        one(run, 1);
    }

    // expect: none
    @Retryable
    public void retriedUnderANewLease() {
        jobs.executeFencedIfFree("reminders", run -> one(run, 1));
    }

    // expect: none
    void onlyDatabaseFailures(Execution run, List<Long> parcels) {
        for (long parcel : parcels) {
            try {
                one(run, parcel);
            } catch (DataAccessException e) {
                System.err.println(e);
            }
        }
    }

    // expect: none
    void rethrown(Execution run, List<Long> parcels) {
        for (long parcel : parcels) {
            try {
                one(run, parcel);
            } catch (ExecutionCancelledException e) {
                throw e;
            } catch (Exception e) {
                System.err.println(e);
            }
        }
    }

    // expect: none
    void checkedBeforeEachParcel(Execution run, List<Long> parcels) {
        for (long parcel : parcels) {
            run.throwIfCancelled();
            try {
                one(run, parcel);
            } catch (Exception e) {
                System.err.println(e);
            }
        }
    }

    // expect: none
    void checkedInTheHandler(Execution run, List<Long> parcels) {
        for (long parcel : parcels) {
            try {
                one(run, parcel);
            } catch (Exception e) {
                if (run.isCancelled()) {
                    return;
                }
                System.err.println(e);
            }
        }
    }

    // expect: none
    void retriedLater(Execution run) throws SQLException {
        try {
            one(run, 1);
            run.complete();
        } catch (RuntimeException e) {
            run.retryLater(Duration.ofMinutes(1));
        }
    }

    // expect: none
    void aLeaseForEachParcel(List<Long> parcels) {
        for (long parcel : parcels) {
            try {
                jobs.executeFencedIfFree("parcel-" + parcel, run -> one(run, parcel));
                archive.archive(parcel);
            } catch (Exception e) {
                System.err.println(e);
            }
        }
    }
}
