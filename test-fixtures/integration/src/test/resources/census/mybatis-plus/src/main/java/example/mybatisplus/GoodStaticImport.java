package example.mybatisplus;

import static com.baomidou.mybatisplus.core.toolkit.Assert.notNull;
import org.springframework.scheduling.annotation.Scheduled;

public class GoodStaticImport {
    Account account;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        notNull(account, "No account");
    }
}
