import dev.fencing.runtime.spring.FencedJobs;
import org.springframework.jdbc.core.JdbcTemplate;

record Standings(FencedJobs jobs, JdbcTemplate jdbc) {

    // expect: UnlockedRead
    void queryAfterComment() {
        Integer goals = jdbc.queryForObject("/* standings */ SELECT sum(goals) FROM fixture", Integer.class);
        jobs.runIfFree("standings", tx -> jdbc.update("UPDATE league_table SET goals = ?", goals));
    }

    // expect: UnlockedRead
    void insertAfterComment() {
        Integer goals = jdbc.queryForObject("SELECT sum(goals) FROM fixture", Integer.class);
        jobs.runIfFree("standings", tx -> jdbc.update("/* standings */ INSERT INTO league_table (goals) VALUES (?)", goals));
    }

    // expect: UnlockedRead
    void insertAfterWith() {
        Integer goals = jdbc.queryForObject("SELECT sum(goals) FROM fixture", Integer.class);
        jobs.runIfFree("standings", tx -> jdbc.update(
                "WITH s AS (SELECT max(id) AS id FROM season) INSERT INTO league_table (id, goals) SELECT id, ? FROM s", goals));
    }

    // This query reads no table.
    // expect: none
    void clock() {
        Long now = jdbc.queryForObject("SELECT extract(epoch FROM now())", Long.class);
        jobs.runIfFree("standings", tx -> jdbc.update("UPDATE league_table SET started = ?", now));
    }
}
