package com.example.league

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.spring.FencedJobs
import dev.fencing.runtime.spring.FencedTransactions
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import org.springframework.web.client.RestTemplate
import org.springframework.web.client.getForObject

class Seasons(
    private val jobs: FencedJobs,
    private val transactions: FencedTransactions,
    private val jdbc: JdbcTemplate,
    private val fixtures: Fixtures,
    private val tables: Tables,
    private val http: RestTemplate,
) {
    class Fixtures(private val jdbc: JdbcTemplate) {
        fun goals(team: Long): Int = jdbc.queryForObject("SELECT sum(goals) FROM fixture WHERE team = ?", Int::class.java, team)!!

        fun teams(): List<Long> = jdbc.queryForList("SELECT id FROM team", Long::class.java)
    }

    @Service
    class Tables(private val jdbc: JdbcTemplate) {

        @FencedWrite("league_table")
        fun store(team: Long, goals: Int) {
            jdbc.update("UPDATE league_table SET goals = ? WHERE team = ?", goals, team)
        }

        @FencedJob(value = "table", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        fun replace(team: Long, goals: Int) {
            jdbc.update("UPDATE league_table SET goals = ? WHERE team = ?", goals, team)
        }

        @FencedJob("table-#{#team}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
        fun open(team: Long) {
            jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, 0)", team)
        }
    }

    // expect: UnlockedRead
    fun throughOtherClasses(team: Long) {
        val goals = fixtures.goals(team)
        jobs.runIfFree<Exception>("table") { tables.store(team, goals + 1) }
    }

    // expect: UnlockedRead
    fun inserted(team: Long) {
        val goals = fixtures.goals(team)
        jobs.executeFencedIfFree<Exception>("table") { run ->
            transactions.runInTransaction<Exception>(run) { jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, ?)", team, goals) }
        }
    }

    // expect: UnlockedRead
    fun fetched(team: Long) {
        val goals = http.getForObject<Int>("/goals")
        jobs.runIfFree<Exception>("table") { tables.store(team, goals) }
    }

    // expect: UnlockedRead
    fun passedToAJob(team: Long) = tables.replace(team, fixtures.goals(team))

    private fun underLease(team: Long, goals: Int) {
        jobs.runIfFree<Exception>("table") { tables.store(team, goals) }
    }

    // expect: UnlockedRead
    fun passedToAHelperThatTakesTheLease(team: Long) = underLease(team, fixtures.goals(team))

    // expect: none
    fun onlyIdentifiersAreReadBefore() {
        fixtures.teams().forEach { team ->
            jobs.runIfFree<Exception>("table") { tables.store(team, fixtures.goals(team)) }
            jobs.runIfFree<Exception>("table-$team") { jdbc.update("INSERT INTO league_table (team, goals) VALUES (?, 0)", team) }
            tables.open(team)
        }
    }

    // expect: none
    fun onlyDecidesWhetherToRun(team: Long) {
        val goals = fixtures.goals(team)
        if (goals > 0) {
            jobs.runIfFree<Exception>("table") {
                println("About $goals")
                tables.store(team, fixtures.goals(team))
            }
        }
    }

    // expect: none
    fun comparedAndSet(team: Long) {
        val seen = jdbc.queryForObject("SELECT goals FROM league_table WHERE team = ?", Int::class.java, team)!!
        jobs.runIfFree<Exception>("table") { jdbc.update("UPDATE league_table SET goals = ? WHERE team = ? AND goals = ?", seen + 1, team, seen) }
    }
}
