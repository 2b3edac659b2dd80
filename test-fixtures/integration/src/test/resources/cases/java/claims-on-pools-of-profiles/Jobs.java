package example;

import dev.fencing.annotations.ClaimStatement;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

@Configuration
class Pools {
    @Bean @Profile("local") DataSource local() {
        return new DriverManagerDataSource("jdbc:h2:mem:local");
    }

    @Bean @Profile("!local") DataSource shared() {
        return new DriverManagerDataSource("jdbc:h2:mem:shared");
    }
}

/** Only one pool is active, so a template of its own shares the transaction of Boot's. */
@Repository
class Jobs {
    @Autowired JdbcTemplate jdbc;
    final JdbcTemplate own;
    final JdbcTemplate direct = new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:shared"));

    Jobs(DataSource pool) {
        own = new JdbcTemplate(pool);
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Long activePool(long id) {
        if (jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'", id) == 0) {
            return null;
        }
        return own.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Long poolOfItsOwn(long id) {
        if (jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'", id) == 0) {
            return null;
        }
        return direct.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
    }
}
