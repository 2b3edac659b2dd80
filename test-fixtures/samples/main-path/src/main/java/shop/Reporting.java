package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

@Service
public class Reporting {
    @Autowired Reports reports;
    @Autowired Warehouse warehouse;

    @FencedJob(value = "report-#{#id}", transactions = FencedJob.Transactions.EACH, ifTaken = FencedJob.IfTaken.SKIP)
    public void build(long id) {
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (reports.setContent(id, "Counting", epoch) == 0) return;
        if (reports.setContent(id, "Tea: " + warehouse.count("tea"), epoch) == 0) {
            throw new IllegalStateException("Report " + id + " is deleted, or a newer job has written it");
        }
    }
}
