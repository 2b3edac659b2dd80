package com.example.scans

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.Claim
import dev.fencing.runtime.FencingToken
import java.util.concurrent.atomic.AtomicReference
import org.springframework.jdbc.core.JdbcTemplate

class Workers(private val scans: Scans) {

    class Scans(private val jdbc: JdbcTemplate) {
        @FencedWrite("scan")
        fun clean(scan: Long, @FencingEpoch epoch: Long) {
            if (jdbc.update("UPDATE scan SET clean = true, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", epoch, scan, epoch) == 0) {
                error("superseded")
            }
        }

        fun clean(scan: Long, token: FencingToken) = clean(scan, token.epoch())
    }

    class Context {
        var token: FencingToken? = null
    }

    class Task {
        lateinit var token: FencingToken

        // expect: none
        fun run(scans: Scans) = scans.clean(1, token)
    }

    data class PerJob(val scans: Scans, val token: FencingToken) {
        // expect: none
        fun run() = scans.clean(1, token)
    }

    private val reference = AtomicReference<FencingToken>()
    private val context = Context()

    @Volatile
    private var current: Claim? = null

    fun accept(claim: Claim) {
        current = claim
        reference.set(claim.token())
        context.token = claim.token()
        Task().apply { token = claim.token() }.run(scans)
    }

    // expect: EpochNotFromClaim
    fun throughTheClaim() {
        val token = checkNotNull(current).token()
        scans.clean(1, token.epoch())
    }

    // expect: EpochNotFromClaim
    fun throughAReference() = scans.clean(1, reference.get())

    // expect: EpochNotFromClaim
    fun throughASharedContext() = scans.clean(1, context.token!!)

    // expect: none
    fun onlyShown(token: FencingToken) {
        println("Working on ${current?.token()}")
        scans.clean(1, token)
    }
}
