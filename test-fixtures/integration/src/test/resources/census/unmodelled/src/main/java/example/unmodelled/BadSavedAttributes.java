package example.unmodelled;

import org.springframework.scheduling.annotation.Scheduled;

public class BadSavedAttributes {
    Account account;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        account.remove("secret").update();
    }
}
