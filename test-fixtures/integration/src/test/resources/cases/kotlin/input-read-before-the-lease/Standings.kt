package com.example.league

import dev.fencing.runtime.spring.FencedJobs
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject
import org.springframework.scheduling.annotation.Scheduled

class Standings(private val jobs: FencedJobs, private val jdbc: JdbcTemplate) {

    // A worker that pauses after the query gets the newest epoch and stores an old total.
    // expect: UnlockedRead
    @Scheduled(fixedDelay = 60_000)
    fun recount() {
        val goals = jdbc.queryForObject<Int>("SELECT sum(goals) FROM fixture")
        jobs.runIfFree<Exception>("standings") { jdbc.update("UPDATE league_table SET goals = ?", goals) }
    }
}
