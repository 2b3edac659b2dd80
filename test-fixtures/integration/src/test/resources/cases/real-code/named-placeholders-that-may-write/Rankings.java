package example;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

class Rankings {
    static String fill(String pattern, Map<String, String> words) {
        String text = pattern;
        for (var word : words.entrySet()) {
            text = text.replace("${" + word.getKey() + "}", word.getValue());
        }
        return text;
    }

    void run(Statement statement, String table, Map<String, String> words) throws SQLException {
        // expect: UnfencedWrite
        statement.execute(fill("DELETE FROM ${a}", Map.of("b", "supplier", "a", "inventory")));

        // expect: UnverifiableWrite
        statement.execute(fill("DELETE FROM ${a}", Map.of("a", table)));

        // expect: UnverifiableWrite
        statement.execute(fill("DELETE FROM ${a}", Map.of("b", "supplier")));

        // expect: UnverifiableWrite
        statement.execute(fill("DELETE FROM ${a}", words));
    }
}
