package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

@FencedTable(value = "crate", oneJobPerRow = true)
class References {
    JdbcTemplate jdbc;
    DataSource pool;
    dev.fencing.runtime.spring.FencedTransactions transactions;
    dev.fencing.runtime.spring.FencedJobs jobs;

    @FencedWrite
    int weigh(@FencingEpoch long epoch) {
        return jdbc.update("UPDATE crate SET weight = 1, writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", epoch, epoch);
    }

    void inSpring(Execution execution) throws Exception {
        transactions.runInTransaction(execution, this::store);
    }

    void onJdbc(Execution execution) throws Exception {
        execution.runInTransaction(pool, this::store);
    }

    boolean underLease() throws Exception {
        return jobs.runIfFree("crates", this::store);
    }

    int goesOn(Execution execution) throws Exception {
        // expect: FencedOutSwallowed
        transactions.runInTransaction(execution, this::store);
        return weigh(execution.token().epoch());
    }

    private void store(FencedTransaction tx) {
        if (weigh(tx.token().epoch()) == 0) return;
        tx.completeOnCommit();
    }
}
