package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import io.awspring.cloud.sqs.annotation.SqsListener
import org.springframework.amqp.core.MessageListener
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.kafka.annotation.KafkaHandler
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@Component
@KafkaListener(topics = "parcels")
class Listeners(private val parcels: Parcels, private val jdbc: JdbcTemplate) : MessageListener {

    // expect: UnfencedWrite
    @KafkaHandler
    fun scanned(id: Long) = finish(id)

    private fun finish(id: Long) = parcels.close(id)

    // expect: UnfencedWrite
    override fun onMessage(message: Any) {
        parcels.close(1)
    }

    // expect: UnfencedWrite
    fun asLambda() = MessageListener { parcels.close(1) }

    // expect: none
    @SqsListener("edits")
    @NonJobWriter(tables = ["parcel"], reason = "closing twice does no harm")
    fun optedOut(id: Long) = parcels.close(id)

    // expect: none
    @SqsListener("returns")
    @FencedJob(value = "parcel-#{#id}", ifTaken = FencedJob.IfTaken.THROW, transactions = FencedJob.Transactions.ONE)
    fun fenced(id: Long) {
        jdbc.update("UPDATE parcel SET open = true WHERE id = ?", id)
    }
}
