package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import io.awspring.cloud.sqs.annotation.SqsListener;
import org.springframework.amqp.core.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;

@KafkaListener(topics = "parcels")
class Listeners implements MessageListener {
    Parcels parcels;
    JdbcTemplate jdbc;

    // expect: UnfencedWrite
    @KafkaHandler
    public void scanned(Long id) {
        finish(id);
    }

    private void finish(long id) {
        parcels.close(id);
    }

    // expect: UnfencedWrite
    @Override
    public void onMessage(Object message) {
        parcels.close(1);
    }

    // expect: UnfencedWrite
    MessageListener asLambda() {
        return message -> parcels.close(1);
    }

    // expect: none
    @SqsListener("edits")
    @NonJobWriter(tables = "parcel", reason = "closing twice does no harm")
    public void optedOut(long id) {
        parcels.close(id);
    }

    // expect: none
    @SqsListener("returns")
    @FencedJob(value = "parcel-#{#id}", ifTaken = FencedJob.IfTaken.THROW, transactions = FencedJob.Transactions.ONE)
    public void fenced(long id) {
        jdbc.update("UPDATE parcel SET open = true WHERE id = ?", id);
    }
}
