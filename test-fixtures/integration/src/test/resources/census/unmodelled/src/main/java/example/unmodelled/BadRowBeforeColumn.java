package example.unmodelled;

import cn.hutool.db.Db;
import cn.hutool.db.Entity;
import org.springframework.scheduling.annotation.Scheduled;

public class BadRowBeforeColumn {
    Db db;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        db.insertOrUpdate(new Entity("account"), "id");
    }
}
