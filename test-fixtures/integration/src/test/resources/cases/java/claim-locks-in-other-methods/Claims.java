package shop;

import dev.fencing.annotations.ClaimStatement;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** A mapper claims by key alone, so each caller must hold the lock of that row. */
class Claims {

    interface LockedMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
        Long lockNext();

        @ClaimStatement
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class Locked {
        LockedMapper jobs;
        JdbcTemplate jdbc;

        @Transactional
        public boolean take() {
            Long id = jobs.lockNext();
            return id != null && jobs.take(id) == 1;
        }
    }

    interface NoTransactionMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
        Long lockNext();

        @ClaimStatement
        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class NoTransaction {
        NoTransactionMapper jobs;
        JdbcTemplate jdbc;

        public boolean take() {
            Long id = jobs.lockNext();
            return id != null && jobs.take(id) == 1;
        }
    }

    interface NoLockMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1")
        Long lockNext();

        @ClaimStatement
        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class NoLock {
        NoLockMapper jobs;
        JdbcTemplate jdbc;

        @Transactional
        public boolean take() {
            Long id = jobs.lockNext();
            return id != null && jobs.take(id) == 1;
        }
    }

    interface OtherRowMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
        Long lockNext();

        @ClaimStatement
        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class OtherRow {
        OtherRowMapper jobs;
        JdbcTemplate jdbc;

        @Transactional
        public boolean take() {
            Long id = jobs.lockNext();
            return id != null && jobs.take(id + 1) == 1;
        }
    }

    interface CommitsMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
        Long lockNext();

        @ClaimStatement
        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class Commits {
        CommitsMapper jobs;
        JdbcTemplate jdbc;

        @Transactional
        public boolean take() {
            Long id = jobs.lockNext();
            jdbc.execute("COMMIT");
            return id != null && jobs.take(id) == 1;
        }
    }

    interface SecondCallerMapper {
        @Select("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
        Long lockNext();

        @ClaimStatement
        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
        int take(@Param("id") long id);
    }

    static class SecondCaller {
        SecondCallerMapper jobs;
        JdbcTemplate jdbc;

        @Transactional
        public boolean take() {
            Long id = jobs.lockNext();
            return id != null && jobs.take(id) == 1;
        }

        @Transactional
        public boolean take(long id) {
            return jobs.take(id) == 1;
        }
    }
}
