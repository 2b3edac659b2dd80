package shop;

import bank.Accounts;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class JavaDesk {
    private final Accounts accounts;
    private final KotlinDesk other;

    JavaDesk(Accounts accounts, KotlinDesk other) {
        this.accounts = accounts;
        this.other = other;
    }

    public void close() {
        accounts.deleteById(9L);
    }

    @Scheduled(cron = "-")
    public void intoKotlin() {
        other.close(); // expect: UnfencedWrite
    }
}
