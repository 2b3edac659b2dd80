package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

class WritingBack {
    Items items;
    JdbcTemplate jdbc;
    EntityManager entities;
    Map<String, Integer> feed;

    // expect: UnlockedRead
    @FencedWrite("inventory")
    int withSql(Execution execution, String sku) {
        long epoch = execution.token().epoch();
        int now = items.findById(sku).orElseThrow().getQuantity();
        return jdbc.update("UPDATE inventory SET on_hand = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", now + 1, epoch, sku, epoch);
    }

    // expect: UnlockedRead
    int withJpql(FencingToken token, String sku) {
        Item item = items.findById(sku).orElseThrow();
        int now = item.getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: UnlockedRead
    int found(FencingToken token, String sku) {
        int now = entities.find(Item.class, sku).getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: UnlockedRead
    int derivedQuery(FencingToken token, String sku) {
        int now = items.findByTarget(3).getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: UnlockedRead
    int mapped(FencingToken token, String sku) {
        int now = items.findById(sku).map(Item::getQuantity).orElse(0);
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: UnlockedRead
    int entityFromAHelper(FencingToken token, String sku) {
        int now = load(sku).getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: UnlockedRead
    int valueFromAHelper(FencingToken token, String sku) {
        int now = quantity(sku);
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int lockedByAnnotation(FencingToken token, String sku) {
        int now = items.findLockedBySku(sku).orElseThrow().getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int lockedQuery(FencingToken token, String sku) {
        int now = items.locked(sku).getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int lockedByMode(FencingToken token, String sku) {
        int now = entities.find(Item.class, sku, LockModeType.PESSIMISTIC_WRITE).getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int refreshed(FencingToken token, String sku) {
        Item item = entities.find(Item.class, sku);
        entities.refresh(item, LockModeType.PESSIMISTIC_WRITE);
        int now = item.getQuantity();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int compared(FencingToken token, String sku) {
        int now = load(sku).getQuantity();
        return items.replace(sku, now, now + 1, token.epoch());
    }

    // expect: none
    int anotherColumn(FencingToken token, String sku) {
        int now = load(sku).getTarget();
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int anotherColumnFromAHelper(FencingToken token, String sku) {
        int now = target(sku);
        return items.store(sku, now + 1, token.epoch());
    }

    // expect: none
    int onlyTheKey(FencingToken token, String sku) {
        Item item = items.findByTarget(3);
        System.out.println(item.getQuantity());
        return items.store(item.getSku(), feed.get(item.getSku()), token.epoch());
    }

    private Item load(String sku) {
        return items.findById(sku).orElseThrow();
    }

    private int quantity(String sku) {
        return load(sku).getQuantity();
    }

    private int target(String sku) {
        return load(sku).getTarget();
    }
}
