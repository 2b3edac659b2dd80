package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

@Component
@Scope("prototype")
class Skipping {
    private long id;

    public void assign(long row) {
        id = row;
    }

    // expect: LostWork
    @FencedJob(value = "skipping", transactions = FencedJob.Transactions.ONE)
    public void run() {
        System.out.println(id);
    }
}

@Component
@Scope("prototype")
class Waiting {
    private long id;

    public void assign(long row) {
        id = row;
    }

    // expect: none
    @FencedJob(value = "waiting", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void run() {
        System.out.println(id);
    }
}

@Component
@Scope("prototype")
class Unassigned {
    private long id;

    public void assign(long row) {
        id = row;
    }

    // expect: none
    @FencedJob(value = "unassigned", transactions = FencedJob.Transactions.ONE)
    public void run() {
        System.out.println(id);
    }
}

@Component
class Single {
    private long id;

    public void assign(long row) {
        id = row;
    }

    // expect: none
    @FencedJob(value = "single", transactions = FencedJob.Transactions.ONE)
    public void run() {
        System.out.println(id);
    }
}

class Planner {
    void plan(Skipping skipping, Waiting waiting, Single single, long row) {
        skipping.assign(row);
        waiting.assign(row);
        single.assign(row);
    }
}
