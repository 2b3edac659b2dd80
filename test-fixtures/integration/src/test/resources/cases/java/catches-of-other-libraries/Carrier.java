package com.example.depot;

import com.example.mailer.store.StoreException;
import dev.fencing.annotations.*;
import org.springframework.core.NestedRuntimeException;
import org.springframework.dao.DataAccessException;
import org.springframework.http.converter.HttpMessageConversionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;

@Service
class Carrier {
    static final String RENEW = "UPDATE jobs SET note = 'busy' WHERE id = ? AND lease_epoch = ?";
    JdbcTemplate jdbc;
    RestTemplate client;
    int failures;

    @Transactional
    public void ofClient(long id, @FencingEpoch long epoch) {
        if (jdbc.update(RENEW, id, epoch) == 0) return;
        try {
            client.delete("/parcels/1");
            jdbc.update("INSERT INTO calls VALUES (1)");
        } catch (RestClientException refused) {
            failures++;
        }
        // expect: none
        jdbc.update("UPDATE parcel SET state = 'sent'");

    }

    @Transactional
    public void ofConverter(long id, @FencingEpoch long epoch) {
        if (jdbc.update(RENEW, id, epoch) == 0) return;
        try {
            client.delete("/parcels/1");
            jdbc.update("INSERT INTO calls VALUES (1)");
        } catch (HttpMessageConversionException refused) {
            failures++;
        }
        // expect: none
        jdbc.update("UPDATE parcel SET state = 'sent'");

    }

    @Transactional
    public void ofOwnLibrary(long id, @FencingEpoch long epoch, Runnable store) {
        if (jdbc.update(RENEW, id, epoch) == 0) return;
        try {
            store.run();
            jdbc.update("INSERT INTO calls VALUES (1)");
        } catch (StoreException refused) {
            failures++;
        }
        // expect: UnfencedWrite
        jdbc.update("UPDATE parcel SET state = 'sent'");

    }

    @Transactional
    public void ofBoth(long id, @FencingEpoch long epoch) {
        if (jdbc.update(RENEW, id, epoch) == 0) return;
        try {
            client.delete("/parcels/1");
            jdbc.update("INSERT INTO calls VALUES (1)");
        } catch (RestClientException | DataAccessException refused) {
            failures++;
        }
        // expect: UnfencedWrite
        jdbc.update("UPDATE parcel SET state = 'sent'");

    }

    @Transactional
    public void ofCommonBase(long id, @FencingEpoch long epoch) {
        if (jdbc.update(RENEW, id, epoch) == 0) return;
        try {
            client.delete("/parcels/1");
            jdbc.update("INSERT INTO calls VALUES (1)");
        } catch (NestedRuntimeException refused) {
            failures++;
        }
        // expect: UnfencedWrite
        jdbc.update("UPDATE parcel SET state = 'sent'");

    }
}
