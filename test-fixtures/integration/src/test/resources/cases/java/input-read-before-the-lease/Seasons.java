package com.example.league;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.RestTemplate;

record Seasons(FencedJobs jobs, FencedTransactions transactions, JdbcTemplate jdbc, Fixtures fixtures, Tables tables, RestTemplate http) {

    record Fixtures(JdbcTemplate jdbc) {
        int goals(long team) {
            return jdbc.queryForObject("SELECT sum(goals) FROM fixture WHERE team = ?", Integer.class, team);
        }

        List<Long> teams() {
            return jdbc.queryForList("SELECT id FROM team", Long.class);
        }
    }

    static class Tables {
        private JdbcTemplate jdbc;
        private Fixtures fixtures;

        @FencedWrite("league_table")
        void store(long team, int goals) {
            jdbc.update("UPDATE league_table SET goals = ? WHERE team = ?", goals, team);
        }

        @FencedJob(value = "table", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void replace(long team, int goals) {
            jdbc.update("UPDATE league_table SET goals = ? WHERE team = ?", goals, team);
        }

        @FencedJob(value = "table-#{#team}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
        public void open(long team) {
            jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, 0)", team);
        }
    }

    // expect: UnlockedRead
    void throughOtherClasses(long team) {
        int goals = fixtures.goals(team);
        jobs.runIfFree("table", tx -> tables.store(team, goals + 1));
    }

    // expect: UnlockedRead
    void inserted(long team) {
        int goals = fixtures.goals(team);
        jobs.executeFencedIfFree("table", run -> transactions.runInTransaction(run, tx ->
                jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, ?)", team, goals)));
    }

    // expect: UnlockedRead
    void fetched(long team) {
        Integer goals = http.getForObject("/goals", Integer.class);
        jobs.runIfFree("table", tx -> tables.store(team, goals));
    }

    // expect: UnlockedRead
    void passedToAJob(long team) {
        tables.replace(team, fixtures.goals(team));
    }

    private void underLease(long team, int goals) {
        jobs.runIfFree("table", tx -> tables.store(team, goals));
    }

    // expect: UnlockedRead
    void passedToAHelperThatTakesTheLease(long team) {
        underLease(team, fixtures.goals(team));
    }

    // expect: none
    void onlyIdentifiersAreReadBefore() {
        for (long team : fixtures.teams()) {
            jobs.runIfFree("table", tx -> tables.store(team, fixtures.goals(team)));
            jobs.runIfFree("table-" + team, tx -> jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, 0)", team));
            tables.open(team);
        }
    }

    // expect: none
    void onlyDecidesWhetherToRun(long team) {
        int goals = fixtures.goals(team);
        if (goals > 0) {
            jobs.runIfFree("table", tx -> {
                System.out.println("About " + goals);
                tables.store(team, fixtures.goals(team));
            });
        }
    }

    // expect: none
    void comparedAndSet(long team) {
        Integer seen = jdbc.queryForObject("SELECT goals FROM league_table WHERE team = ?", Integer.class, team);
        jobs.runIfFree("table", tx -> jdbc.update("UPDATE league_table SET goals = ? WHERE team = ? AND goals = ?", seen + 1, team, seen));
    }
}
