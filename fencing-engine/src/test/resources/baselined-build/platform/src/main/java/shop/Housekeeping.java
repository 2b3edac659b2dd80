package shop;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Housekeeping {
    Chore chore;

    @Scheduled(cron = "@hourly")
    public void run() {
        chore.perform();
    }
}
