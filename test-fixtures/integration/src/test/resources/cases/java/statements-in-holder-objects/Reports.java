package example;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

class Filled {
    private String text;

    String getText() {
        return text;
    }

    void setText(String text) {
        this.text = text;
    }
}

class Edited {
    private String statement;

    Edited(String statement) {
        this.statement = statement;
    }

    String getStatement() {
        return statement;
    }

    void append(String more) {
        statement += more;
    }
}

class Open {
    final String sql;

    Open(String sql) {
        this.sql = sql;
    }
}

class Reports {
    JdbcTemplate jdbc;

    private final Open kept;

    Reports() {
        kept = new Open("SELECT count(*) FROM parcel");
    }

    Filled filled() {
        Filled query = new Filled();
        query.setText("SELECT id FROM parcel");
        return query;
    }

    Open open(int limit) {
        return new Open("SELECT id FROM parcel LIMIT " + limit);
    }

    void constant(boolean all) {
        // expect: none
        jdbc.queryForList(filled().getText());
        jdbc.queryForList(open(1).sql);
        jdbc.queryForList(kept.sql);
        Open chosen = null;
        if (all) {
            chosen = open(100);
        } else {
            chosen = kept;
        }
        jdbc.queryForList(chosen.sql);
        run(chosen);
    }

    // expect: none
    private void run(Open query) {
        jdbc.queryForList(query.sql);
    }

    void unknown(List<Open> queries, Filled bound, String text) {
        // expect: UnverifiableSql
        jdbc.execute(new Edited("SELECT id FROM note").getStatement());

        // expect: UnverifiableSql
        jdbc.execute(bound.getText());

        // expect: UnverifiableSql
        for (Open each : queries) {
            if (text.isEmpty()) {
                each = kept;
            }
            jdbc.execute(each.sql);
        }

        runGiven(kept);
        runGiven(new Open(text));
    }

    // expect: UnverifiableSql
    private void runGiven(Open query) {
        jdbc.execute(query.sql);
    }
}
