package billing;

import dev.fencing.annotations.FencingEpoch;
import java.util.List;

class Payments {
    private Invoices invoices;

    boolean tryPay(long id, @FencingEpoch long epoch) {
        return invoices.pay(id, epoch) == 1;
    }

    void payOrThrow(long id, @FencingEpoch long epoch) {
        if (!tryPay(id, epoch)) {
            throw new IllegalStateException("superseded");
        }
    }

    int payEach(List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long id : ids) {
            total += invoices.pay(id, epoch);
        }
        return total;
    }
}
