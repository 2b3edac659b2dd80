package example;

import org.springframework.jdbc.core.JdbcTemplate;

class Checks {
    static String notBlank(String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException();
        }
        return text;
    }
}

class Retention {
    JdbcTemplate jdbc;

    void trimmed(String given) {
        // expect: none
        run("SELECT count(*) FROM parcel");

        // expect: UnfencedWrite
        run("DELETE FROM parcel");

        // expect: UnverifiableSql
        run(given);
    }

    // expect: none
    private void run(String sql) {
        jdbc.execute(sql.trim().toString());
    }

    void filled(int days) {
        // expect: UnfencedWrite
        jdbc.execute(fill("DELETE FROM parcel WHERE age > ${days} LIMIT ${rows}", days));
    }

    // expect: none
    private static String fill(String template, int days) {
        return Checks.notBlank(template).replace("${days}", String.valueOf(days)).replace("${rows}", String.valueOf(days));
    }
}
