package shop;

import dev.fencing.annotations.FencingEpoch;
import org.aspectj.lang.annotation.AfterThrowing;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

class Lost extends RuntimeException {}

class Postponed extends RuntimeException {}

@Aspect
@Component
class Failures {
    @AfterThrowing("execution(* shop.Claims.finishTranslated(..))")
    public void translate() {
        throw new Postponed();
    }

    @AfterThrowing("execution(* shop.Claims.finishLogged(..))")
    public void log() {
        System.err.println("The claim is lost.");
    }
}

@Component
class Claims {
    @Autowired JdbcTemplate jdbc;

    public void finishTranslated(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 0) {
            throw new Lost();
        }
    }

    public void finishLogged(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 0) {
            throw new Lost();
        }
    }
}

/** Lost would roll the write back, but the exception that replaces it does not. */
@Component
class Billing {
    @Autowired JdbcTemplate jdbc;
    @Autowired Claims claims;

    @Transactional(noRollbackFor = Postponed.class)
    public void translated(Job job) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
        claims.finishTranslated(job);
    }

    @Transactional(noRollbackFor = Postponed.class)
    public void logged(Job job) {
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
        claims.finishLogged(job);
    }
}
