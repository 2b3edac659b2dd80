package example.mybatis;

import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.scheduling.annotation.Scheduled;

public class BadSessionQuery {
    SqlSessionTemplate session;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        session.selectOne("example.mybatis.ResetMapper.reset");
    }
}
