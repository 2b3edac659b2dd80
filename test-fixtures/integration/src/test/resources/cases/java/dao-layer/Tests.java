package cases.daolayer;

import java.util.List;

/** Checks on text, as code that looks at SQL has them. */
class Tests {

    private static final List<String> FORBIDDEN = List.of("DROP TABLE", "TRUNCATE");

    boolean allowed(String sql) {
        return FORBIDDEN.stream().noneMatch(sql.toUpperCase()::contains);
    }

    void recorded(List<String> statements) {
        if (!statements.get(0).equals("UPDATE inventory SET quantity = 0")) {
            throw new AssertionError("expected UPDATE inventory SET quantity = 0, but was " + statements.get(0));
        }
        if (!statements.contains("DELETE FROM inventory WHERE sku = 'a'")) {
            throw new AssertionError();
        }
    }

    int index(String log) {
        return log.indexOf("DELETE FROM inventory");
    }

    String tableOf(String sql) {
        return sql.replace("DELETE FROM inventory", "inventory").substring(0, 9);
    }
}
