package example.unmodelled;

import cn.hutool.db.Db;
import cn.hutool.db.Entity;
import org.springframework.scheduling.annotation.Scheduled;

public class BadRowFromFactory {
    Db db;

    private Entity row() {
        return Entity.create("account");
    }

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        db.insert(row());
    }
}
