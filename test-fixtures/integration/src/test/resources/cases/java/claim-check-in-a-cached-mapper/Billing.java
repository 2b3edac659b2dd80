package shop;

import dev.fencing.annotations.FencingEpoch;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Options;
import org.apache.ibatis.annotations.Select;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

@Mapper
@CacheNamespace
interface Claims {
    @Select("SELECT id FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch} FOR UPDATE")
    Long cached(Job job);

    @Select("SELECT id FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch} FOR UPDATE")
    @Options(flushCache = Options.FlushCachePolicy.TRUE)
    Long flushed(Job job);
}

/** An answer from MyBatis's cache locks nothing, and may be older than a takeover. */
class Billing {
    @Autowired JdbcTemplate jdbc;
    @Autowired Claims claims;

    @Transactional
    public void cached(Job job) {
        if (claims.cached(job) == null) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void flushed(Job job) {
        if (claims.flushed(job) == null) return;
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }
}
