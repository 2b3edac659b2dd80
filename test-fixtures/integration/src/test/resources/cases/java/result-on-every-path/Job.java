package billing;

import org.slf4j.Logger;
import org.springframework.transaction.support.TransactionTemplate;

class Job {
    Logger log;
    Invoices invoices;
    Payments service;
    TransactionTemplate tx;
    boolean strict;
    int mode;

    void require(int rows) {
        if (rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void requireIfStrict(int rows) {
        if (strict) {
            require(rows);
        }
    }
}
