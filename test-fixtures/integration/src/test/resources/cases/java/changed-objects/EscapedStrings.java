package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** SQL that code without source may complete. */
class EscapedStrings {
    JdbcTemplate jdbc;
    Events events;

    interface Events {
        void publish(Object o);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object builderFilledElsewhere(@FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder();
        events.publish(s);
        return jdbc.update(s.toString());
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object tableAppendedElsewhere(@FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder("DELETE FROM ");
        events.publish(s);
        return jdbc.update(s.toString());
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object listFilledElsewhere(@FencingEpoch long epoch) {
        List<String> s = new ArrayList<>();
        events.publish(s);
        return jdbc.update(String.join(" ", s));
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object statementsAddedElsewhere(@FencingEpoch long epoch) {
        List<String> s = new ArrayList<>();
        s.add("DELETE FROM audit");
        events.publish(s);
        for (String x : s) jdbc.execute(x);
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object queryExtendedElsewhere(@FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder("SELECT 1 FROM inventory");
        events.publish(s);
        return jdbc.queryForList(s.toString());
    }

    // expect: none
    @FencedWrite("inventory")
    Object otherTable(@FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder("DELETE FROM audit WHERE a = 1");
        events.publish(s);
        return jdbc.update(s.toString());
    }
}
