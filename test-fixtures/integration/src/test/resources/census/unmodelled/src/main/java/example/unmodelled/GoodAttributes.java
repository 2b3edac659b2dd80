package example.unmodelled;

import org.springframework.scheduling.annotation.Scheduled;

public class GoodAttributes {
    Account account;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        account.put("label", "new");
        account.remove("secret");
    }
}
