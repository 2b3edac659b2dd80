package com.example.weather;

import dev.fencing.annotations.FencedJob;
import dev.fencing.runtime.spring.FencedJobs;
import java.util.List;
import org.springframework.http.HttpMethod;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.service.annotation.GetExchange;

public class Gauges {

    public interface Client {
        @GetExchange("/degrees")
        int degrees(String station);

        @GetExchange("/stations")
        List<String> stations();
    }

    public interface Scale {
        int zero();
    }

    static class Celsius implements Scale {
        @Override
        public int zero() {
            return 0;
        }
    }

    public interface Reading {
        int degrees();
    }

    public static class Store {
        JdbcTemplate jdbc;
        Client client;

        @FencedJob(value = "gauges", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void put(String station, int degrees) {
            jdbc.update("UPDATE station SET degrees = ? WHERE code = ?", degrees, station);
        }

        // expect: none
        @FencedJob(value = "gauges", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void refresh(String station) {
            jdbc.update("UPDATE station SET degrees = ? WHERE code = ?", client.degrees(station), station);
        }
    }

    Client client;
    Scale scale;
    Store store;
    RestTemplate http;
    FencedJobs jobs;
    JdbcTemplate jdbc;

    private int rounded(String station) {
        return client.degrees(station) / 10;
    }

    // expect: UnlockedRead
    void throughAHelper() {
        store.put("north", rounded("north"));
    }

    // expect: UnlockedRead
    void intoACallback() {
        int degrees = client.degrees("north");
        jobs.runIfFree("gauges", tx -> jdbc.update("UPDATE station SET degrees = ?", degrees));
    }

    // expect: UnlockedRead
    void theAnswerToAPost() {
        store.put("north", http.postForObject("/measure", "north", Integer.class));
    }

    // expect: UnlockedRead
    void theAnswerToAnExchange() {
        store.put("north", http.exchange("/degrees", HttpMethod.GET, null, Integer.class).getBody());
    }

    // expect: none
    void onlyIdentifiersAreFetched() {
        for (String station : client.stations()) {
            store.refresh(station);
        }
    }

    // expect: none
    void anInterfaceThatIsImplementedLocally() {
        store.put("north", scale.zero());
    }

    // A parameter is data that the caller already has.
    // expect: none
    void aPropertyOfAnArgument(Reading reading) {
        store.put("north", reading.degrees());
    }
}
