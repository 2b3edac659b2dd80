package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/** A helper that runs a callback in a transaction is as good as a template. */
@Service
class Billing {
    static final String HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";
    static final String BILL = "UPDATE invoice SET total = total + ? WHERE id = ?";

    @Autowired JdbcTemplate jdbc;
    @Autowired TransactionTemplate template;
    @Autowired Runner runner;
    @Autowired Transactions transactions;

    public void runnable(Job job) {
        runner.write(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void checksFirst(Job job) {
        runner.write(() -> {
            if (finishes(job)) {
                jdbc.update(BILL, job.amount(), job.id());
            }
        });
    }

    public void behindInterface(Job job) {
        transactions.write(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void supplier(Job job) {
        runner.get(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
            return 1;
        });
    }

    public void consumer(Job job) {
        runner.with(job, own -> {
            jdbc.update(BILL, own.amount(), own.id());
            finish(own);
        });
    }

    public void ownInterface(Job job) {
        runner.perform(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void callable(Job job) throws Exception {
        runner.call(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            if (!finishes(job)) {
                throw new Exception("lost");
            }
            return 1;
        });
    }

    public void template(Job job) {
        runner.inTemplate(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void templateWithResult(Job job) {
        runner.fromTemplate(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
            return 1;
        });
    }

    public void privateHelper(Job job) {
        inTransaction(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void staticHelper(Job job) {
        inTransaction(template, () -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void twoHelpers(Job job) {
        delegated(() -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void helperChecks(Job job) {
        fenced(job, () -> {
            jdbc.update(BILL, job.amount(), job.id());
        });
    }

    public void inVariable(Job job) {
        Runnable block = () -> {
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        };
        runner.write(block);
    }

    public void anonymous(Job job) {
        runner.write(new Runnable() {
            @Override public void run() {
                jdbc.update(BILL, job.amount(), job.id());
                finish(job);
            }
        });
    }

    public void callsMethod(Job job) {
        runner.write(() -> billAndFinish(job));
    }

    public void reference(Job job) {
        runner.with(job, this::billAndFinishToo);
    }

    public void changesHeldRow(Job job) {
        runner.write(() -> {
            lock(job);
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", job.id());
        });
    }

    public void changesHeldRowInTemplate(Job job) {
        runner.inTemplate(() -> {
            lock(job);
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", job.id());
        });
    }

    public void wrongChangesUnheldRow(Job job) {
        runner.bypassesProxy(() -> {
            lock(job);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", job.id());
        });
    }

    public void wrongChecked(Job job) throws Exception {
        runner.commitsOnChecked(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            if (!finishes(job)) {
                throw new Exception("lost");
            }
            return 1;
        });
    }

    public void wrongSwallows(Job job) {
        runner.swallows(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongInBackground(Job job) {
        runner.inBackground(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongSuspended(Job job) {
        runner.suspended(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongBypassesProxy(Job job) {
        runner.bypassesProxy(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongAfterTemplate(Job job) {
        runner.afterTemplate(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongWithoutProxy(Job job) {
        new Runner().write(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            finish(job);
        });
    }

    public void wrongTwoTransactions(Job job) {
        runner.write(() -> lock(job));
        // expect: UnfencedWrite
        runner.write(() -> jdbc.update(BILL, job.amount(), job.id()));
    }

    public void wrongCheckOutside(Job job) {
        // expect: UnfencedWrite
        runner.write(() -> jdbc.update(BILL, job.amount(), job.id()));
        finish(job);
    }

    public void wrongReturns(Job job) {
        boolean done = runner.get(() -> {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
            return finishes(job);
        });
        if (!done) {
            throw new Lost();
        }
    }

    private void inTransaction(Runnable block) {
        template.executeWithoutResult(status -> block.run());
    }

    private static void inTransaction(TransactionTemplate template, Runnable block) {
        template.executeWithoutResult(status -> block.run());
    }

    private void delegated(Runnable block) {
        runner.write(block);
    }

    private void fenced(Job job, Runnable block) {
        runner.write(() -> {
            lock(job);
            block.run();
        });
    }

    private void billAndFinish(Job job) {
        jdbc.update(BILL, job.amount(), job.id());
        finish(job);
    }

    private void billAndFinishToo(Job job) {
        jdbc.update(BILL, job.amount(), job.id());
        finish(job);
    }

    private boolean finishes(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()) == 1;
    }

    private void finish(Job job) {
        if (!finishes(job)) {
            throw new Lost();
        }
    }

    private void lock(Job job) {
        if (jdbc.queryForList("SELECT id FROM jobs" + HELD + " FOR UPDATE", job.id(), job.epoch()).isEmpty()) {
            throw new Lost();
        }
    }
}
