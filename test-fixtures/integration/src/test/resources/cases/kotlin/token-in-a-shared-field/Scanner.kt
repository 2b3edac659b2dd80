package com.example.scans

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.Claim
import dev.fencing.runtime.FencingToken
import java.util.concurrent.Executor
import org.springframework.jdbc.core.JdbcTemplate

class Scanner(private val jdbc: JdbcTemplate, private val threads: Executor) {

    private lateinit var latest: FencingToken

    fun accept(claim: Claim, scan: Long) {
        latest = claim.token()
        threads.execute { finish(scan) }
    }

    // expect: EpochNotFromClaim
    @FencedWrite("scan")
    fun finish(scan: Long) {
        val rows = jdbc.update("UPDATE scan SET clean = true, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", latest.epoch(), scan, latest.epoch())
        check(rows != 0) { "superseded" }
    }
}
