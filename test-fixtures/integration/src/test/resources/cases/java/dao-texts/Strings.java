package cases.daotexts;

import java.util.List;
import java.util.Set;

/** Text that code takes apart. Nothing here is a finding. */
class Strings {

    private static final Set<String> VERBS = Set.of("INSERT INTO", "UPDATE", "DELETE FROM");
    private static final String PREFIX = "DELETE FROM ";

    boolean isWrite(String sql) {
        return VERBS.stream().anyMatch(sql::startsWith);
    }

    String table(String sql) {
        return sql.startsWith(PREFIX) ? sql.substring(PREFIX.length()) : "";
    }

    int clears(List<String> log) {
        int n = 0;
        for (String line : log) {
            if (line.endsWith("DELETE FROM inventory") || line.contains("TRUNCATE inventory")) {
                n++;
            }
        }
        return n;
    }

    String describe(String sql) {
        switch (sql) {
            case "DELETE FROM inventory":
                return "clears the stock";
            case "DELETE FROM request":
                return "clears the requests";
            default:
                return sql;
        }
    }

    boolean same(String sql) {
        return "DELETE FROM inventory".equals(sql) || sql == "UPDATE inventory SET quantity = 0";
    }
}
