package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.stereotype.Service;

@Service
public class Loose {
    Accounts accounts;

    @FencedJob(value = "reset", transactions = FencedJob.Transactions.ONE)
    public void reset() {
        accounts.reset();
    }
}
